; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v36B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v36B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.7 = inttoptr i64 %arg.words to ptr
  %.12 = getelementptr i8, ptr %.7, i64 536
  %.14 = load ptr, ptr %.12, align 8, !invariant.load !0
  %.19 = getelementptr i8, ptr %.7, i64 560
  %.21 = load i64, ptr %.19, align 8, !invariant.load !0
  %.23 = getelementptr i8, ptr %.7, i64 552
  %.25 = load ptr, ptr %.23, align 8, !invariant.load !0
  %.34 = getelementptr i8, ptr %.7, i64 568
  %.36 = load ptr, ptr %.34, align 8, !invariant.load !0
  %.41 = getelementptr i8, ptr %.7, i64 592
  %.43 = load i64, ptr %.41, align 8, !invariant.load !0
  %.45 = getelementptr i8, ptr %.7, i64 584
  %.47 = load ptr, ptr %.45, align 8, !invariant.load !0
  %.56 = getelementptr i8, ptr %.7, i64 616
  %.58 = load i64, ptr %.56, align 8, !invariant.load !0
  %.60 = getelementptr i8, ptr %.7, i64 600
  %.62 = load ptr, ptr %.60, align 8, !invariant.load !0
  %.116.i27.not = icmp slt i64 %.21, 1
  br i1 %.116.i27.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit, label %B58.if.i.lr.ph

B58.if.i.lr.ph:                                   ; preds = %entry
  %.21.i = getelementptr i8, ptr %.7, i64 216
  %.51.i = getelementptr i8, ptr %.7, i64 360
  %.55.i = getelementptr i8, ptr %.7, i64 344
  %.373.i = getelementptr i8, ptr %.7, i64 384
  %.377.i = getelementptr i8, ptr %.7, i64 368
  %.389.i = getelementptr i8, ptr %.7, i64 280
  %.582.i = getelementptr i8, ptr %.7, i64 504
  %.594.i4 = getelementptr i8, ptr %.7, i64 520
  %.614.i = getelementptr i8, ptr %.7, i64 240
  %.622.i = getelementptr i8, ptr %.7, i64 136
  %.626.i = getelementptr i8, ptr %.7, i64 120
  %.666.i = getelementptr i8, ptr %.7, i64 72
  %.746.i = getelementptr i8, ptr %.7, i64 296
  br label %B58.if.i

B124.i:                                           ; preds = %B58.if.i
  %.23.i = load ptr, ptr %.21.i, align 8, !invariant.load !0, !noalias !1
  %.38.i = shl nuw nsw i64 %.169.i, 2
  %.41.i = getelementptr inbounds nuw i32, ptr %.23.i, i64 %.38.i
  %.43.i = load i32, ptr %.41.i, align 4, !noalias !1
  %.44.i = sext i32 %.43.i to i64
  %.53.i = load i64, ptr %.51.i, align 8, !invariant.load !0, !noalias !1
  %.57.i = load ptr, ptr %.55.i, align 8, !invariant.load !0, !noalias !1
  %.70.i = mul nsw i64 %.53.i, %.44.i
  %.73.i1 = getelementptr inbounds i64, ptr %.57.i, i64 %.70.i
  %.75.i = load i64, ptr %.73.i1, align 8, !noalias !1
  %.101.i = mul nsw i64 %.53.i, %.162.i
  %.104.i = getelementptr inbounds i64, ptr %.57.i, i64 %.101.i
  %.106.i = load i64, ptr %.104.i, align 8, !noalias !1
  %.107.i = sub i64 %.75.i, %.106.i
  %.140.i = getelementptr inbounds nuw i8, ptr %.73.i1, i64 8
  %.141.i = load i64, ptr %.140.i, align 8, !noalias !1
  %.171.i = getelementptr inbounds nuw i8, ptr %.104.i, i64 8
  %.172.i = load i64, ptr %.171.i, align 8, !noalias !1
  %.173.i = sub i64 %.141.i, %.172.i
  %.211.i = getelementptr inbounds nuw i8, ptr %.41.i, i64 8
  %.212.i2 = load i32, ptr %.211.i, align 4, !noalias !1
  %.213.i = sext i32 %.212.i2 to i64
  %.245.i = getelementptr inbounds nuw i8, ptr %.41.i, i64 12
  %.246.i = load i32, ptr %.245.i, align 4, !noalias !1
  %.247.i = sext i32 %.246.i to i64
  %.284.i = sub nsw i64 %.247.i, %.213.i
  %.329.i16.not = icmp slt i64 %.284.i, 1
  br i1 %.329.i16.not, label %B510.i, label %B286.if.i.lr.ph

B286.if.i.lr.ph:                                  ; preds = %B124.i
  %.375.i = load i64, ptr %.373.i, align 8, !invariant.load !0, !noalias !1
  %.379.i11 = load ptr, ptr %.377.i, align 8, !invariant.load !0, !noalias !1
  %.391.i = load ptr, ptr %.389.i, align 8, !invariant.load !0, !noalias !1
  br label %B286.if.i

B510.i:                                           ; preds = %B286.if.i, %B124.i
  %bloom.3.0.i.lcssa = phi i64 [ 0, %B124.i ], [ %.564.i, %B286.if.i ]
  %secondary.2.0.i.lcssa = phi i64 [ %.173.i, %B124.i ], [ %.471.i, %B286.if.i ]
  %primary.2.0.i.lcssa = phi i64 [ %.107.i, %B124.i ], [ %.416.i, %B286.if.i ]
  %.584.i = load i64, ptr %.582.i, align 8, !invariant.load !0, !noalias !1
  %.585.not.i = icmp eq i64 %.584.i, 0
  br i1 %.585.not.i, label %_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit, label %B524.i

B524.i:                                           ; preds = %B510.i
  %.596.i = load i64, ptr %.594.i4, align 8, !invariant.load !0, !noalias !1
  %.597.i = icmp slt i64 %.596.i, 0
  %spec.select.i = select i1 %.597.i, i64 0, i64 %bloom.3.0.i.lcssa
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

B286.if.i:                                        ; preds = %B286.if.i.lr.ph, %B286.if.i
  %primary.2.0.i21 = phi i64 [ %.107.i, %B286.if.i.lr.ph ], [ %.416.i, %B286.if.i ]
  %secondary.2.0.i20 = phi i64 [ %.173.i, %B286.if.i.lr.ph ], [ %.471.i, %B286.if.i ]
  %bloom.3.0.i19 = phi i64 [ 0, %B286.if.i.lr.ph ], [ %.564.i, %B286.if.i ]
  %.271.i.018 = phi i64 [ %.213.i, %B286.if.i.lr.ph ], [ %.342.i10, %B286.if.i ]
  %.274.i.017 = phi i64 [ %.284.i, %B286.if.i.lr.ph ], [ %.338.i, %B286.if.i ]
  %.338.i = add nsw i64 %.274.i.017, -1
  %.342.i10 = add nsw i64 %.271.i.018, 1
  %.397.i = getelementptr inbounds i32, ptr %.391.i, i64 %.271.i.018
  %.398.i = load i32, ptr %.397.i, align 4, !noalias !1
  %.399.i = sext i32 %.398.i to i64
  %.409.i = mul nsw i64 %.375.i, %.399.i
  %.412.i = getelementptr inbounds i64, ptr %.379.i11, i64 %.409.i
  %.414.i = load i64, ptr %.412.i, align 8, !noalias !1
  %.416.i = add i64 %.414.i, %primary.2.0.i21
  %.468.i = getelementptr inbounds nuw i8, ptr %.412.i, i64 8
  %.469.i = load i64, ptr %.468.i, align 8, !noalias !1
  %.471.i = add i64 %.469.i, %secondary.2.0.i20
  %.525.i = and i64 %.469.i, -4294967296
  %.531.i = and i64 %.469.i, %bloom.3.0.i19
  %.532.not.i = icmp eq i64 %.531.i, 0
  %.525..i = select i1 %.532.not.i, i64 %.525.i, i64 -4294967296
  %.564.i = or i64 %.525..i, %bloom.3.0.i19
  %.329.i = icmp samesign ugt i64 %.274.i.017, 1
  br i1 %.329.i, label %B286.if.i, label %B510.i

_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit: ; preds = %B510.i, %B524.i
  %bloom.4.0.i = phi i64 [ %bloom.3.0.i.lcssa, %B510.i ], [ %spec.select.i, %B524.i ]
  %.616.i = load ptr, ptr %.614.i, align 8, !invariant.load !0, !noalias !1
  %.626.i5 = getelementptr inbounds nuw i64, ptr %.616.i, i64 %.38.i
  %.633.i = and i64 %secondary.2.0.i.lcssa, 4294967295
  %.637.i6 = or i64 %bloom.4.0.i, %.633.i
  store i64 %primary.2.0.i.lcssa, ptr %.626.i5, align 8, !noalias !1
  %.649.i = getelementptr inbounds nuw i8, ptr %.626.i5, i64 8
  store i64 %.637.i6, ptr %.649.i, align 8, !noalias !1
  %.683.i = load i32, ptr %.245.i, align 4, !noalias !1
  %.684.i = sext i32 %.683.i to i64
  %.717.i = load i32, ptr %.211.i, align 4, !noalias !1
  %.718.i = sext i32 %.717.i to i64
  %.719.i = add nsw i64 %.684.i, 4294967296
  %.720.i7 = sub nsw i64 %.719.i, %.718.i
  %.723.i = getelementptr inbounds nuw i8, ptr %.626.i5, i64 16
  store i64 %.720.i7, ptr %.723.i, align 8, !noalias !1
  %.760.i = getelementptr inbounds nuw i8, ptr %.41.i, i64 4
  %.761.i8 = load i32, ptr %.760.i, align 4, !noalias !1
  %.762.i = sext i32 %.761.i8 to i64
  %.765.i = getelementptr inbounds nuw i8, ptr %.626.i5, i64 24
  store i64 %.762.i, ptr %.765.i, align 8, !noalias !1
  %.262.idx.i = shl nuw nsw i64 %.169.i, 4
  %.262.i = getelementptr inbounds nuw i8, ptr %.23.i, i64 %.262.idx.i
  %.263.i = getelementptr inbounds nuw i8, ptr %.262.i, i64 4
  %.264.i = load i32, ptr %.263.i, align 4, !noalias !6
  %.265.i = sext i32 %.264.i to i64
  %.300.i = getelementptr inbounds nuw i8, ptr %.262.i, i64 12
  %.301.i = load i32, ptr %.300.i, align 4, !noalias !6
  %.334.i = getelementptr inbounds nuw i8, ptr %.262.i, i64 8
  %.335.i = load i32, ptr %.334.i, align 4, !noalias !6
  %.342.i = icmp sgt i32 %.301.i, %.335.i
  br i1 %.342.i, label %B338.i, label %B292.i

B292.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %.379.i = load i32, ptr %.262.i, align 4, !noalias !6
  %.380.i = sext i32 %.379.i to i64
  %.382.i = icmp ne i64 %.162.i, %.380.i
  br label %B338.i

B338.i:                                           ; preds = %B292.i, %_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %"$phi338.1.2.1.i" = phi i1 [ true, %_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit ], [ %.382.i, %B292.i ]
  %0 = icmp ne i32 %.301.i, %.335.i
  br label %B340.i

B340.i:                                           ; preds = %B58.if.i, %B338.i
  %mask.2.1.i = phi i64 [ %.265.i, %B338.i ], [ 0, %B58.if.i ]
  %is_change.2.1.i = phi i1 [ %"$phi338.1.2.1.i", %B338.i ], [ false, %B58.if.i ]
  %count.2.1.i = phi i1 [ %0, %B338.i ], [ false, %B58.if.i ]
  %.406.i = getelementptr inbounds nuw i64, ptr %.25, i64 %.59.i.028
  %.407.i = load i64, ptr %.406.i, align 8, !noalias !6
  %.408.i = add nsw i64 %.407.i, 1
  %.421.not.i = icmp slt i64 %.408.i, %.43
  br i1 %.421.not.i, label %B394.i, label %B1131.i

B394.i:                                           ; preds = %B340.i
  %.445.i = getelementptr inbounds i64, ptr %.47, i64 %.407.i
  %.446.i = load i64, ptr %.445.i, align 8, !noalias !6
  %.459.i = getelementptr inbounds i64, ptr %.47, i64 %.408.i
  %.460.i = load i64, ptr %.459.i, align 8, !noalias !6
  %.497.i = sub i64 %.460.i, %.446.i
  %.541.i24.not = icmp slt i64 %.497.i, 1
  br i1 %.541.i24.not, label %B1131.i, label %B482.if.i.lr.ph

B482.if.i.lr.ph:                                  ; preds = %B394.i
  %.624.i = load i64, ptr %.622.i, align 8, !invariant.load !0, !noalias !6
  %.628.i = load ptr, ptr %.626.i, align 8, !invariant.load !0, !noalias !6
  %.634.i = mul nsw i64 %.624.i, %.162.i
  %.637.i = getelementptr inbounds i64, ptr %.628.i, i64 %.634.i
  %.668.i = load ptr, ptr %.666.i, align 8, !invariant.load !0, !noalias !6
  %.692.i = icmp eq i32 %.168.i, -1
  %.785.not.i = icmp ne i64 %mask.2.1.i, 0
  %is_change.2.1.not.i = xor i1 %is_change.2.1.i, true
  %brmerge.i = select i1 %.785.not.i, i1 true, i1 %is_change.2.1.not.i
  %brmerge221.i = select i1 %.785.not.i, i1 true, i1 %is_change.2.1.i
  br label %B482.if.i

B702.i:                                           ; preds = %B482.if.i
  %.703.i = getelementptr inbounds i64, ptr %.637.i, i64 %.644.i
  %.704.i = load i64, ptr %.703.i, align 8, !noalias !6
  %.706.i = xor i64 %.652.i, -1
  %.707.i = and i64 %.704.i, %.706.i
  store i64 %.707.i, ptr %.703.i, align 8, !noalias !6
  %.720.i = getelementptr i8, ptr %.703.i, i64 8
  %.721.i = load i64, ptr %.720.i, align 8, !noalias !6
  %.726.i = and i64 %.721.i, %.706.i
  store i64 %.726.i, ptr %.720.i, align 8, !noalias !6
  br label %B1132.i

B804.i:                                           ; preds = %B482.if.i
  %.610.i = getelementptr inbounds nuw i8, ptr %.592.i, i64 4
  %.611.i = load i32, ptr %.610.i, align 4, !noalias !6
  %.736.not.i = icmp eq i32 %.611.i, 0
  br i1 %.736.not.i, label %B1132.i, label %B808.i

B808.i:                                           ; preds = %B804.i
  %.748.i = load ptr, ptr %.746.i, align 8, !invariant.load !0, !noalias !6
  %.755.i = getelementptr inbounds i32, ptr %.748.i, i64 %.169.i
  %.756.i = load i32, ptr %.755.i, align 4, !noalias !6
  %.758.not.i = icmp ne i32 %.756.i, 0
  %.761.i = icmp eq i64 %.687.i, 0
  %or.cond.i = and i1 %count.2.1.i, %.761.i
  %or.cond220.i = select i1 %.758.not.i, i1 true, i1 %or.cond.i
  br i1 %or.cond220.i, label %B1132.i, label %B842.i

B842.i:                                           ; preds = %B808.i
  br i1 %count.2.1.i, label %B846.i, label %B894.i

B846.i:                                           ; preds = %B842.i
  %1 = getelementptr i64, ptr %.637.i, i64 %.644.i
  %.774.i = getelementptr i8, ptr %1, i64 24
  %.775.i = load i64, ptr %.774.i, align 8, !noalias !6
  %.777.i = or i64 %.775.i, %.652.i
  store i64 %.777.i, ptr %.774.i, align 8, !noalias !6
  br label %B894.i

B894.i:                                           ; preds = %B846.i, %B842.i
  br i1 %brmerge.i, label %B902.i, label %B1058.i

B902.i:                                           ; preds = %B894.i
  %2 = getelementptr i64, ptr %.637.i, i64 %.644.i
  %.794.i = getelementptr i8, ptr %2, i64 32
  %.795.i = load i64, ptr %.794.i, align 8, !noalias !6
  %.797.i = shl nsw i64 %.687.i, 32
  %3 = or i64 %.797.i, %.795.i
  %.802.i = or i64 %3, %mask.2.1.i
  store i64 %.802.i, ptr %.794.i, align 8, !noalias !6
  %.813.i = getelementptr i8, ptr %2, i64 8
  %.814.i = load i64, ptr %.813.i, align 8, !noalias !6
  %.816.i = xor i64 %.652.i, -1
  %.817.i = and i64 %.814.i, %.816.i
  store i64 %.817.i, ptr %.813.i, align 8, !noalias !6
  br label %B1058.i

B1058.i:                                          ; preds = %B902.i, %B894.i
  br i1 %brmerge221.i, label %B1132.i, label %B1074.i

B1074.i:                                          ; preds = %B1058.i
  %4 = getelementptr i64, ptr %.637.i, i64 %.644.i
  %.838.i = getelementptr i8, ptr %4, i64 16
  %.839.i = load i64, ptr %.838.i, align 8, !noalias !6
  %.841.i = or i64 %.839.i, %.652.i
  store i64 %.841.i, ptr %.838.i, align 8, !noalias !6
  br label %B1132.i

B1131.i:                                          ; preds = %B1132.i, %B394.i, %B340.i
  %exitcond.not = icmp eq i64 %.129.i, %.21
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit, label %B58.if.i

B1132.i:                                          ; preds = %B1074.i, %B1058.i, %B808.i, %B804.i, %B702.i
  %.541.i = icmp samesign ugt i64 %.487.i.026, 1
  br i1 %.541.i, label %B482.if.i, label %B1131.i

B58.if.i:                                         ; preds = %B58.if.i.lr.ph, %B1131.i
  %.59.i.028 = phi i64 [ 0, %B58.if.i.lr.ph ], [ %.129.i, %B1131.i ]
  %.129.i = add nuw nsw i64 %.59.i.028, 1
  %.161.i = getelementptr inbounds nuw i64, ptr %.14, i64 %.59.i.028
  %.162.i = load i64, ptr %.161.i, align 8, !noalias !6
  %.167.i = getelementptr inbounds nuw i32, ptr %.36, i64 %.59.i.028
  %.168.i = load i32, ptr %.167.i, align 4, !noalias !6
  %.169.i = sext i32 %.168.i to i64
  %.196.i = icmp sgt i32 %.168.i, -1
  br i1 %.196.i, label %B124.i, label %B340.i

B482.if.i:                                        ; preds = %B482.if.i.lr.ph, %B1132.i
  %.487.i.026 = phi i64 [ %.497.i, %B482.if.i.lr.ph ], [ %.550.i, %B1132.i ]
  %.484.i.025 = phi i64 [ %.446.i, %B482.if.i.lr.ph ], [ %.554.i, %B1132.i ]
  %.550.i = add nsw i64 %.487.i.026, -1
  %.554.i = add i64 %.484.i.025, 1
  %5 = mul nsw i64 %.484.i.025, %.58
  %.592.i = getelementptr inbounds i32, ptr %.62, i64 %5
  %.594.i = load i32, ptr %.592.i, align 4, !noalias !6
  %.595.i = sext i32 %.594.i to i64
  %.643.i = ashr i64 %.595.i, 6
  %.644.i = mul nsw i64 %.643.i, 5
  %.651.i = and i64 %.595.i, 63
  %.652.i = shl nuw i64 1, %.651.i
  %.685.idx.i = mul nsw i64 %.595.i, 88
  %.685.i = getelementptr inbounds i8, ptr %.668.i, i64 %.685.idx.i
  %.686.i = getelementptr inbounds nuw i8, ptr %.685.i, i64 80
  %.687.i = load i64, ptr %.686.i, align 8, !noalias !6
  br i1 %.692.i, label %B702.i, label %B804.i

_ZN8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit: ; preds = %B1131.i, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @precompute-54b51a7b97d3451a(i64 %.1) local_unnamed_addr #1 {
.3:
  %.4 = inttoptr i64 %.1 to ptr
  %.7 = load i64, ptr %.4, align 4, !invariant.load !0
  %.8 = inttoptr i64 %.7 to ptr
  %.9 = getelementptr i8, ptr %.8, i64 16
  %.11 = load i64, ptr %.9, align 4, !invariant.load !0
  %.13 = getelementptr i8, ptr %.8, i64 32
  %.15 = load i64, ptr %.13, align 4, !invariant.load !0
  %.16 = inttoptr i64 %.15 to ptr
  %.19 = load i64, ptr %.16, align 4, !invariant.load !0
  %.25 = getelementptr i8, ptr %.16, i64 8
  %.27 = load i64, ptr %.25, align 4, !invariant.load !0
  %.29 = getelementptr i8, ptr %.4, i64 8
  %.31 = load i64, ptr %.29, align 4, !invariant.load !0
  %.32 = inttoptr i64 %.31 to ptr
  %.33 = getelementptr i8, ptr %.32, i64 16
  %.35 = load i64, ptr %.33, align 4, !invariant.load !0
  %.37 = getelementptr i8, ptr %.32, i64 32
  %.39 = load i64, ptr %.37, align 4, !invariant.load !0
  %.40 = inttoptr i64 %.39 to ptr
  %.43 = load i64, ptr %.40, align 4, !invariant.load !0
  %.49 = getelementptr i8, ptr %.40, i64 8
  %.51 = load i64, ptr %.49, align 4, !invariant.load !0
  %.53 = getelementptr i8, ptr %.4, i64 16
  %.55 = load i64, ptr %.53, align 4, !invariant.load !0
  %.56 = inttoptr i64 %.55 to ptr
  %.57 = getelementptr i8, ptr %.56, i64 16
  %.59 = load i64, ptr %.57, align 4, !invariant.load !0
  %.61 = getelementptr i8, ptr %.56, i64 32
  %.63 = load i64, ptr %.61, align 4, !invariant.load !0
  %.64 = inttoptr i64 %.63 to ptr
  %.67 = load i64, ptr %.64, align 4, !invariant.load !0
  %.73 = getelementptr i8, ptr %.64, i64 8
  %.75 = load i64, ptr %.73, align 4, !invariant.load !0
  %.77 = getelementptr i8, ptr %.4, i64 24
  %.79 = load i64, ptr %.77, align 4, !invariant.load !0
  %.80 = inttoptr i64 %.79 to ptr
  %.81 = getelementptr i8, ptr %.80, i64 16
  %.83 = load i64, ptr %.81, align 4, !invariant.load !0
  %.85 = getelementptr i8, ptr %.80, i64 32
  %.87 = load i64, ptr %.85, align 4, !invariant.load !0
  %.88 = inttoptr i64 %.87 to ptr
  %.91 = load i64, ptr %.88, align 4, !invariant.load !0
  %.97 = getelementptr i8, ptr %.88, i64 8
  %.99 = load i64, ptr %.97, align 4, !invariant.load !0
  %.101 = getelementptr i8, ptr %.4, i64 32
  %.103 = load i64, ptr %.101, align 4, !invariant.load !0
  %.104 = inttoptr i64 %.103 to ptr
  %.105 = getelementptr i8, ptr %.104, i64 16
  %.107 = load i64, ptr %.105, align 4, !invariant.load !0
  %.109 = getelementptr i8, ptr %.104, i64 32
  %.111 = load i64, ptr %.109, align 4, !invariant.load !0
  %.112 = inttoptr i64 %.111 to ptr
  %.115 = load i64, ptr %.112, align 4, !invariant.load !0
  %.121 = getelementptr i8, ptr %.112, i64 8
  %.123 = load i64, ptr %.121, align 4, !invariant.load !0
  %.125 = getelementptr i8, ptr %.4, i64 40
  %.127 = load i64, ptr %.125, align 4, !invariant.load !0
  %.128 = inttoptr i64 %.127 to ptr
  %.129 = getelementptr i8, ptr %.128, i64 16
  %.131 = load i64, ptr %.129, align 4, !invariant.load !0
  %.133 = getelementptr i8, ptr %.128, i64 32
  %.135 = load i64, ptr %.133, align 4, !invariant.load !0
  %.136 = inttoptr i64 %.135 to ptr
  %.139 = load i64, ptr %.136, align 4, !invariant.load !0
  %.145 = getelementptr i8, ptr %.136, i64 8
  %.147 = load i64, ptr %.145, align 4, !invariant.load !0
  %.149 = getelementptr i8, ptr %.4, i64 48
  %.151 = load i64, ptr %.149, align 4, !invariant.load !0
  %.152 = inttoptr i64 %.151 to ptr
  %.153 = getelementptr i8, ptr %.152, i64 16
  %.155 = load i64, ptr %.153, align 4, !invariant.load !0
  %.157 = getelementptr i8, ptr %.152, i64 32
  %.159 = load i64, ptr %.157, align 4, !invariant.load !0
  %.160 = inttoptr i64 %.159 to ptr
  %.163 = load i64, ptr %.160, align 4, !invariant.load !0
  %.165 = getelementptr i8, ptr %.4, i64 56
  %.167 = load i64, ptr %.165, align 4, !invariant.load !0
  %.168 = inttoptr i64 %.167 to ptr
  %.169 = getelementptr i8, ptr %.168, i64 16
  %.171 = load i64, ptr %.169, align 4, !invariant.load !0
  %.173 = getelementptr i8, ptr %.168, i64 32
  %.175 = load i64, ptr %.173, align 4, !invariant.load !0
  %.176 = inttoptr i64 %.175 to ptr
  %.179 = load i64, ptr %.176, align 4, !invariant.load !0
  %.185 = getelementptr i8, ptr %.176, i64 8
  %.187 = load i64, ptr %.185, align 4, !invariant.load !0
  %.189 = getelementptr i8, ptr %.4, i64 64
  %.191 = load i64, ptr %.189, align 4, !invariant.load !0
  %.192 = inttoptr i64 %.191 to ptr
  %.193 = getelementptr i8, ptr %.192, i64 16
  %.195 = load i64, ptr %.193, align 4, !invariant.load !0
  %.197 = getelementptr i8, ptr %.192, i64 32
  %.199 = load i64, ptr %.197, align 4, !invariant.load !0
  %.200 = inttoptr i64 %.199 to ptr
  %.203 = load i64, ptr %.200, align 4, !invariant.load !0
  %.205 = getelementptr i8, ptr %.4, i64 72
  %.207 = load i64, ptr %.205, align 4, !invariant.load !0
  %.208 = inttoptr i64 %.207 to ptr
  %.209 = getelementptr i8, ptr %.208, i64 16
  %.211 = load i64, ptr %.209, align 4, !invariant.load !0
  %.213 = getelementptr i8, ptr %.208, i64 32
  %.215 = load i64, ptr %.213, align 4, !invariant.load !0
  %.216 = inttoptr i64 %.215 to ptr
  %.219 = load i64, ptr %.216, align 4, !invariant.load !0
  %.221 = getelementptr i8, ptr %.4, i64 80
  %.223 = load i64, ptr %.221, align 4, !invariant.load !0
  %.224 = inttoptr i64 %.223 to ptr
  %.225 = getelementptr i8, ptr %.224, i64 16
  %.227 = load i64, ptr %.225, align 4, !invariant.load !0
  %.229 = getelementptr i8, ptr %.224, i64 32
  %.231 = load i64, ptr %.229, align 4, !invariant.load !0
  %.232 = inttoptr i64 %.231 to ptr
  %.235 = load i64, ptr %.232, align 4, !invariant.load !0
  %.241 = getelementptr i8, ptr %.232, i64 8
  %.243 = load i64, ptr %.241, align 4, !invariant.load !0
  %.245 = getelementptr i8, ptr %.4, i64 88
  %.247 = load i64, ptr %.245, align 4, !invariant.load !0
  %.248 = inttoptr i64 %.247 to ptr
  %.249 = getelementptr i8, ptr %.248, i64 16
  %.251 = load i64, ptr %.249, align 4, !invariant.load !0
  %.253 = getelementptr i8, ptr %.248, i64 32
  %.255 = load i64, ptr %.253, align 4, !invariant.load !0
  %.256 = inttoptr i64 %.255 to ptr
  %.259 = load i64, ptr %.256, align 4, !invariant.load !0
  %.265 = getelementptr i8, ptr %.256, i64 8
  %.267 = load i64, ptr %.265, align 4, !invariant.load !0
  %.269 = getelementptr i8, ptr %.4, i64 96
  %.271 = load i64, ptr %.269, align 4, !invariant.load !0
  %.272 = inttoptr i64 %.271 to ptr
  %.273 = getelementptr i8, ptr %.272, i64 16
  %.275 = load i64, ptr %.273, align 4, !invariant.load !0
  %.277 = getelementptr i8, ptr %.272, i64 32
  %.279 = load i64, ptr %.277, align 4, !invariant.load !0
  %.280 = inttoptr i64 %.279 to ptr
  %.283 = load i64, ptr %.280, align 4, !invariant.load !0
  %.285 = getelementptr i8, ptr %.4, i64 104
  %.287 = load i64, ptr %.285, align 4, !invariant.load !0
  %.288 = inttoptr i64 %.287 to ptr
  %.289 = getelementptr i8, ptr %.288, i64 16
  %.291 = load i64, ptr %.289, align 4, !invariant.load !0
  %.293 = getelementptr i8, ptr %.288, i64 32
  %.295 = load i64, ptr %.293, align 4, !invariant.load !0
  %.296 = inttoptr i64 %.295 to ptr
  %.299 = load i64, ptr %.296, align 4, !invariant.load !0
  %.301 = getelementptr i8, ptr %.4, i64 112
  %.303 = load i64, ptr %.301, align 4, !invariant.load !0
  %.304 = inttoptr i64 %.303 to ptr
  %.305 = getelementptr i8, ptr %.304, i64 16
  %.307 = load i64, ptr %.305, align 4, !invariant.load !0
  %.309 = getelementptr i8, ptr %.304, i64 32
  %.311 = load i64, ptr %.309, align 4, !invariant.load !0
  %.312 = inttoptr i64 %.311 to ptr
  %.315 = load i64, ptr %.312, align 4, !invariant.load !0
  %.317 = getelementptr i8, ptr %.4, i64 120
  %.319 = load i64, ptr %.317, align 4, !invariant.load !0
  %.320 = inttoptr i64 %.319 to ptr
  %.321 = getelementptr i8, ptr %.320, i64 16
  %.323 = load i64, ptr %.321, align 4, !invariant.load !0
  %.325 = getelementptr i8, ptr %.320, i64 32
  %.327 = load i64, ptr %.325, align 4, !invariant.load !0
  %.328 = inttoptr i64 %.327 to ptr
  %.331 = load i64, ptr %.328, align 4, !invariant.load !0
  %.333 = getelementptr i8, ptr %.4, i64 128
  %.335 = load i64, ptr %.333, align 4, !invariant.load !0
  %.336 = inttoptr i64 %.335 to ptr
  %.337 = getelementptr i8, ptr %.336, i64 16
  %.339 = load i64, ptr %.337, align 4, !invariant.load !0
  %.341 = getelementptr i8, ptr %.336, i64 32
  %.343 = load i64, ptr %.341, align 4, !invariant.load !0
  %.344 = inttoptr i64 %.343 to ptr
  %.347 = load i64, ptr %.344, align 4, !invariant.load !0
  %.349 = getelementptr i8, ptr %.4, i64 136
  %.351 = load i64, ptr %.349, align 4, !invariant.load !0
  %.352 = inttoptr i64 %.351 to ptr
  %.353 = getelementptr i8, ptr %.352, i64 16
  %.355 = load i64, ptr %.353, align 4, !invariant.load !0
  %.357 = getelementptr i8, ptr %.352, i64 32
  %.359 = load i64, ptr %.357, align 4, !invariant.load !0
  %.360 = inttoptr i64 %.359 to ptr
  %.363 = load i64, ptr %.360, align 4, !invariant.load !0
  %.369 = getelementptr i8, ptr %.360, i64 8
  %.371 = load i64, ptr %.369, align 4, !invariant.load !0
  %.373 = getelementptr i8, ptr %.4, i64 144
  %.375 = load i64, ptr %.373, align 4, !invariant.load !0
  %.376 = inttoptr i64 %.375 to ptr
  %.377 = getelementptr i8, ptr %.376, i64 16
  %.379 = load i64, ptr %.377, align 4, !invariant.load !0
  %.381 = getelementptr i8, ptr %.376, i64 32
  %.383 = load i64, ptr %.381, align 4, !invariant.load !0
  %.384 = inttoptr i64 %.383 to ptr
  %.387 = load i64, ptr %.384, align 4, !invariant.load !0
  %.393 = getelementptr i8, ptr %.384, i64 8
  %.395 = load i64, ptr %.393, align 4, !invariant.load !0
  %.397 = getelementptr i8, ptr %.4, i64 152
  %.399 = load i64, ptr %.397, align 4, !invariant.load !0
  %.400 = inttoptr i64 %.399 to ptr
  %.401 = getelementptr i8, ptr %.400, i64 16
  %.403 = load i64, ptr %.401, align 4, !invariant.load !0
  %.405 = getelementptr i8, ptr %.400, i64 32
  %.407 = load i64, ptr %.405, align 4, !invariant.load !0
  %.408 = inttoptr i64 %.407 to ptr
  %.411 = load i64, ptr %.408, align 4, !invariant.load !0
  %.413 = getelementptr i8, ptr %.4, i64 160
  %.415 = load i64, ptr %.413, align 4, !invariant.load !0
  %.416 = inttoptr i64 %.415 to ptr
  %.417 = getelementptr i8, ptr %.416, i64 16
  %.419 = load i64, ptr %.417, align 4, !invariant.load !0
  %.421 = getelementptr i8, ptr %.416, i64 32
  %.423 = load i64, ptr %.421, align 4, !invariant.load !0
  %.424 = inttoptr i64 %.423 to ptr
  %.427 = load i64, ptr %.424, align 4, !invariant.load !0
  %.429 = getelementptr i8, ptr %.4, i64 168
  %.431 = load i64, ptr %.429, align 4, !invariant.load !0
  %.432 = inttoptr i64 %.431 to ptr
  %.433 = getelementptr i8, ptr %.432, i64 16
  %.435 = load i64, ptr %.433, align 4, !invariant.load !0
  %.437 = getelementptr i8, ptr %.432, i64 32
  %.439 = load i64, ptr %.437, align 4, !invariant.load !0
  %.440 = inttoptr i64 %.439 to ptr
  %.443 = load i64, ptr %.440, align 4, !invariant.load !0
  %.445 = getelementptr i8, ptr %.4, i64 176
  %.447 = load i64, ptr %.445, align 4, !invariant.load !0
  %.448 = inttoptr i64 %.447 to ptr
  %.449 = getelementptr i8, ptr %.448, i64 16
  %.451 = load i64, ptr %.449, align 4, !invariant.load !0
  %.453 = getelementptr i8, ptr %.448, i64 32
  %.455 = load i64, ptr %.453, align 4, !invariant.load !0
  %.456 = inttoptr i64 %.455 to ptr
  %.459 = load i64, ptr %.456, align 4, !invariant.load !0
  %.461 = getelementptr i8, ptr %.4, i64 184
  %.463 = load i64, ptr %.461, align 4, !invariant.load !0
  %.464 = inttoptr i64 %.463 to ptr
  %.465 = getelementptr i8, ptr %.464, i64 16
  %.467 = load i64, ptr %.465, align 4, !invariant.load !0
  %.469 = getelementptr i8, ptr %.464, i64 32
  %.471 = load i64, ptr %.469, align 4, !invariant.load !0
  %.472 = inttoptr i64 %.471 to ptr
  %.475 = load i64, ptr %.472, align 4, !invariant.load !0
  %.481 = getelementptr i8, ptr %.472, i64 8
  %.483 = load i64, ptr %.481, align 4, !invariant.load !0
  %.485 = getelementptr i8, ptr %.4, i64 192
  %.487 = load i64, ptr %.485, align 4, !invariant.load !0
  %.489 = getelementptr i8, ptr %.4, i64 200
  %.491 = load i64, ptr %.489, align 4, !invariant.load !0
  %.493 = getelementptr i8, ptr %.4, i64 208
  %.495 = load i64, ptr %.493, align 4, !invariant.load !0
  %.497 = getelementptr i8, ptr %.4, i64 216
  %.499 = load i64, ptr %.497, align 4, !invariant.load !0
  %.501 = getelementptr i8, ptr %.4, i64 224
  %.503 = load i64, ptr %.501, align 4, !invariant.load !0
  %.505 = getelementptr i8, ptr %.4, i64 232
  %.507 = load i64, ptr %.505, align 4, !invariant.load !0
  %.509 = getelementptr i8, ptr %.4, i64 240
  %.511 = load i64, ptr %.509, align 4, !invariant.load !0
  %.513 = getelementptr i8, ptr %.4, i64 248
  %.515 = load i64, ptr %.513, align 4, !invariant.load !0
  %.516 = inttoptr i64 %.515 to ptr
  %.517 = getelementptr i8, ptr %.516, i64 16
  %.519 = load i64, ptr %.517, align 4, !invariant.load !0
  %.521 = getelementptr i8, ptr %.516, i64 32
  %.523 = load i64, ptr %.521, align 4, !invariant.load !0
  %.524 = inttoptr i64 %.523 to ptr
  %.527 = load i64, ptr %.524, align 4, !invariant.load !0
  %.529 = getelementptr i8, ptr %.4, i64 256
  %.531 = load i64, ptr %.529, align 4, !invariant.load !0
  %.532 = inttoptr i64 %.531 to ptr
  %.533 = getelementptr i8, ptr %.532, i64 16
  %.535 = load i64, ptr %.533, align 4, !invariant.load !0
  %.537 = getelementptr i8, ptr %.532, i64 32
  %.539 = load i64, ptr %.537, align 4, !invariant.load !0
  %.540 = inttoptr i64 %.539 to ptr
  %.543 = load i64, ptr %.540, align 4, !invariant.load !0
  %.545 = getelementptr i8, ptr %.4, i64 264
  %.547 = load i64, ptr %.545, align 4, !invariant.load !0
  %.548 = inttoptr i64 %.547 to ptr
  %.549 = getelementptr i8, ptr %.548, i64 16
  %.551 = load i64, ptr %.549, align 4, !invariant.load !0
  %.553 = getelementptr i8, ptr %.548, i64 32
  %.555 = load i64, ptr %.553, align 4, !invariant.load !0
  %.556 = inttoptr i64 %.555 to ptr
  %.559 = load i64, ptr %.556, align 4, !invariant.load !0
  %.561 = getelementptr i8, ptr %.4, i64 272
  %.563 = load i64, ptr %.561, align 4, !invariant.load !0
  %.564 = inttoptr i64 %.563 to ptr
  %.565 = getelementptr i8, ptr %.564, i64 16
  %.567 = load i64, ptr %.565, align 4, !invariant.load !0
  %.569 = getelementptr i8, ptr %.564, i64 32
  %.571 = load i64, ptr %.569, align 4, !invariant.load !0
  %.572 = inttoptr i64 %.571 to ptr
  %.575 = load i64, ptr %.572, align 4, !invariant.load !0
  %.577 = getelementptr i8, ptr %.4, i64 280
  %.579 = load i64, ptr %.577, align 4, !invariant.load !0
  %.580 = inttoptr i64 %.579 to ptr
  %.581 = getelementptr i8, ptr %.580, i64 16
  %.583 = load i64, ptr %.581, align 4, !invariant.load !0
  %.585 = getelementptr i8, ptr %.580, i64 32
  %.587 = load i64, ptr %.585, align 4, !invariant.load !0
  %.588 = inttoptr i64 %.587 to ptr
  %.591 = load i64, ptr %.588, align 4, !invariant.load !0
  %.597 = getelementptr i8, ptr %.588, i64 8
  %.599 = load i64, ptr %.597, align 4, !invariant.load !0
  %.678 = alloca [78 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.678, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.678, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.678, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.678, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.678, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.678, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.678, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.678, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.678, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.678, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.678, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.678, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.678, i64 104
  %.fca.14.gep = getelementptr inbounds nuw i8, ptr %.678, i64 112
  %.fca.15.gep = getelementptr inbounds nuw i8, ptr %.678, i64 120
  %.fca.16.gep = getelementptr inbounds nuw i8, ptr %.678, i64 128
  %.fca.17.gep = getelementptr inbounds nuw i8, ptr %.678, i64 136
  %.fca.18.gep = getelementptr inbounds nuw i8, ptr %.678, i64 144
  %.fca.19.gep = getelementptr inbounds nuw i8, ptr %.678, i64 152
  %.fca.20.gep = getelementptr inbounds nuw i8, ptr %.678, i64 160
  %.fca.21.gep = getelementptr inbounds nuw i8, ptr %.678, i64 168
  %.fca.22.gep = getelementptr inbounds nuw i8, ptr %.678, i64 176
  %.fca.23.gep = getelementptr inbounds nuw i8, ptr %.678, i64 184
  %.fca.24.gep = getelementptr inbounds nuw i8, ptr %.678, i64 192
  %.fca.25.gep = getelementptr inbounds nuw i8, ptr %.678, i64 200
  %.fca.26.gep = getelementptr inbounds nuw i8, ptr %.678, i64 208
  %.fca.27.gep = getelementptr inbounds nuw i8, ptr %.678, i64 216
  %.fca.28.gep = getelementptr inbounds nuw i8, ptr %.678, i64 224
  %.fca.29.gep = getelementptr inbounds nuw i8, ptr %.678, i64 232
  %.fca.30.gep = getelementptr inbounds nuw i8, ptr %.678, i64 240
  %.fca.31.gep = getelementptr inbounds nuw i8, ptr %.678, i64 248
  %.fca.32.gep = getelementptr inbounds nuw i8, ptr %.678, i64 256
  %.fca.33.gep = getelementptr inbounds nuw i8, ptr %.678, i64 264
  %.fca.34.gep = getelementptr inbounds nuw i8, ptr %.678, i64 272
  %.fca.35.gep = getelementptr inbounds nuw i8, ptr %.678, i64 280
  %.fca.36.gep = getelementptr inbounds nuw i8, ptr %.678, i64 288
  %.fca.37.gep = getelementptr inbounds nuw i8, ptr %.678, i64 296
  %.fca.38.gep = getelementptr inbounds nuw i8, ptr %.678, i64 304
  %.fca.39.gep = getelementptr inbounds nuw i8, ptr %.678, i64 312
  %.fca.40.gep = getelementptr inbounds nuw i8, ptr %.678, i64 320
  %.fca.41.gep = getelementptr inbounds nuw i8, ptr %.678, i64 328
  %.fca.42.gep = getelementptr inbounds nuw i8, ptr %.678, i64 336
  %.fca.43.gep = getelementptr inbounds nuw i8, ptr %.678, i64 344
  %.fca.44.gep = getelementptr inbounds nuw i8, ptr %.678, i64 352
  %.fca.45.gep = getelementptr inbounds nuw i8, ptr %.678, i64 360
  %.fca.46.gep = getelementptr inbounds nuw i8, ptr %.678, i64 368
  %.fca.47.gep = getelementptr inbounds nuw i8, ptr %.678, i64 376
  %.fca.48.gep = getelementptr inbounds nuw i8, ptr %.678, i64 384
  %.fca.49.gep = getelementptr inbounds nuw i8, ptr %.678, i64 392
  %.fca.50.gep = getelementptr inbounds nuw i8, ptr %.678, i64 400
  %.fca.51.gep = getelementptr inbounds nuw i8, ptr %.678, i64 408
  %.fca.52.gep = getelementptr inbounds nuw i8, ptr %.678, i64 416
  %.fca.53.gep = getelementptr inbounds nuw i8, ptr %.678, i64 424
  %.fca.54.gep = getelementptr inbounds nuw i8, ptr %.678, i64 432
  %.fca.55.gep = getelementptr inbounds nuw i8, ptr %.678, i64 440
  %.fca.56.gep = getelementptr inbounds nuw i8, ptr %.678, i64 448
  %.fca.57.gep = getelementptr inbounds nuw i8, ptr %.678, i64 456
  %.fca.58.gep = getelementptr inbounds nuw i8, ptr %.678, i64 464
  %.fca.59.gep = getelementptr inbounds nuw i8, ptr %.678, i64 472
  %.fca.60.gep = getelementptr inbounds nuw i8, ptr %.678, i64 480
  %.fca.61.gep = getelementptr inbounds nuw i8, ptr %.678, i64 488
  %.fca.62.gep = getelementptr inbounds nuw i8, ptr %.678, i64 496
  %.fca.63.gep = getelementptr inbounds nuw i8, ptr %.678, i64 504
  %.fca.64.gep = getelementptr inbounds nuw i8, ptr %.678, i64 512
  %.fca.65.gep = getelementptr inbounds nuw i8, ptr %.678, i64 520
  %.fca.66.gep = getelementptr inbounds nuw i8, ptr %.678, i64 528
  %.fca.67.gep = getelementptr inbounds nuw i8, ptr %.678, i64 536
  %.fca.68.gep = getelementptr inbounds nuw i8, ptr %.678, i64 544
  %.fca.69.gep = getelementptr inbounds nuw i8, ptr %.678, i64 552
  %.fca.70.gep = getelementptr inbounds nuw i8, ptr %.678, i64 560
  %.fca.71.gep = getelementptr inbounds nuw i8, ptr %.678, i64 568
  %.fca.72.gep = getelementptr inbounds nuw i8, ptr %.678, i64 576
  %.fca.73.gep = getelementptr inbounds nuw i8, ptr %.678, i64 584
  %.fca.74.gep = getelementptr inbounds nuw i8, ptr %.678, i64 592
  %.fca.75.gep = getelementptr inbounds nuw i8, ptr %.678, i64 600
  %.fca.76.gep = getelementptr inbounds nuw i8, ptr %.678, i64 608
  %.fca.77.gep = getelementptr inbounds nuw i8, ptr %.678, i64 616
  store i64 %.11, ptr %.678, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.35, ptr %.fca.3.gep, align 8
  store i64 %.43, ptr %.fca.4.gep, align 8
  store i64 %.51, ptr %.fca.5.gep, align 8
  store i64 %.59, ptr %.fca.6.gep, align 8
  store i64 %.67, ptr %.fca.7.gep, align 8
  store i64 %.75, ptr %.fca.8.gep, align 8
  store i64 %.83, ptr %.fca.9.gep, align 8
  store i64 %.91, ptr %.fca.10.gep, align 8
  store i64 %.99, ptr %.fca.11.gep, align 8
  store i64 %.107, ptr %.fca.12.gep, align 8
  store i64 %.115, ptr %.fca.13.gep, align 8
  store i64 %.123, ptr %.fca.14.gep, align 8
  store i64 %.131, ptr %.fca.15.gep, align 8
  store i64 %.139, ptr %.fca.16.gep, align 8
  store i64 %.147, ptr %.fca.17.gep, align 8
  store i64 %.155, ptr %.fca.18.gep, align 8
  store i64 %.163, ptr %.fca.19.gep, align 8
  store i64 %.171, ptr %.fca.20.gep, align 8
  store i64 %.179, ptr %.fca.21.gep, align 8
  store i64 %.187, ptr %.fca.22.gep, align 8
  store i64 %.195, ptr %.fca.23.gep, align 8
  store i64 %.203, ptr %.fca.24.gep, align 8
  store i64 %.211, ptr %.fca.25.gep, align 8
  store i64 %.219, ptr %.fca.26.gep, align 8
  store i64 %.227, ptr %.fca.27.gep, align 8
  store i64 %.235, ptr %.fca.28.gep, align 8
  store i64 %.243, ptr %.fca.29.gep, align 8
  store i64 %.251, ptr %.fca.30.gep, align 8
  store i64 %.259, ptr %.fca.31.gep, align 8
  store i64 %.267, ptr %.fca.32.gep, align 8
  store i64 %.275, ptr %.fca.33.gep, align 8
  store i64 %.283, ptr %.fca.34.gep, align 8
  store i64 %.291, ptr %.fca.35.gep, align 8
  store i64 %.299, ptr %.fca.36.gep, align 8
  store i64 %.307, ptr %.fca.37.gep, align 8
  store i64 %.315, ptr %.fca.38.gep, align 8
  store i64 %.323, ptr %.fca.39.gep, align 8
  store i64 %.331, ptr %.fca.40.gep, align 8
  store i64 %.339, ptr %.fca.41.gep, align 8
  store i64 %.347, ptr %.fca.42.gep, align 8
  store i64 %.355, ptr %.fca.43.gep, align 8
  store i64 %.363, ptr %.fca.44.gep, align 8
  store i64 %.371, ptr %.fca.45.gep, align 8
  store i64 %.379, ptr %.fca.46.gep, align 8
  store i64 %.387, ptr %.fca.47.gep, align 8
  store i64 %.395, ptr %.fca.48.gep, align 8
  store i64 %.403, ptr %.fca.49.gep, align 8
  store i64 %.411, ptr %.fca.50.gep, align 8
  store i64 %.419, ptr %.fca.51.gep, align 8
  store i64 %.427, ptr %.fca.52.gep, align 8
  store i64 %.435, ptr %.fca.53.gep, align 8
  store i64 %.443, ptr %.fca.54.gep, align 8
  store i64 %.451, ptr %.fca.55.gep, align 8
  store i64 %.459, ptr %.fca.56.gep, align 8
  store i64 %.467, ptr %.fca.57.gep, align 8
  store i64 %.475, ptr %.fca.58.gep, align 8
  store i64 %.483, ptr %.fca.59.gep, align 8
  store i64 %.487, ptr %.fca.60.gep, align 8
  store i64 %.491, ptr %.fca.61.gep, align 8
  store i64 %.495, ptr %.fca.62.gep, align 8
  store i64 %.499, ptr %.fca.63.gep, align 8
  store i64 %.503, ptr %.fca.64.gep, align 8
  store i64 %.507, ptr %.fca.65.gep, align 8
  store i64 %.511, ptr %.fca.66.gep, align 8
  store i64 %.519, ptr %.fca.67.gep, align 8
  store i64 %.527, ptr %.fca.68.gep, align 8
  store i64 %.535, ptr %.fca.69.gep, align 8
  store i64 %.543, ptr %.fca.70.gep, align 8
  store i64 %.551, ptr %.fca.71.gep, align 8
  store i64 %.559, ptr %.fca.72.gep, align 8
  store i64 %.567, ptr %.fca.73.gep, align 8
  store i64 %.575, ptr %.fca.74.gep, align 8
  store i64 %.583, ptr %.fca.75.gep, align 8
  store i64 %.591, ptr %.fca.76.gep, align 8
  store i64 %.599, ptr %.fca.77.gep, align 8
  %.681 = alloca i64, align 8
  store i64 0, ptr %.681, align 8
  %.687 = ptrtoint ptr %.678 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v36B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.681, i64 %.687)
  %.689 = load i64, ptr %.681, align 8
  ret i64 %.689
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2, !4}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels5steps15_compute_deltasB3v38B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx"}
!4 = distinct !{!4, !5, !"_ZN8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29: %retptr"}
!5 = distinct !{!5, !"_ZN8seatrial7checker6search8compiled7kernels5steps10precomputeB3v37B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int64_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29"}
!6 = !{!4}
