; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v56B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29 = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v56B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.6 = inttoptr i64 %arg.words to ptr
  %.13 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.22 = getelementptr i8, ptr %.6, i64 16
  %.24 = load ptr, ptr %.22, align 8, !invariant.load !0
  %.33 = getelementptr i8, ptr %.6, i64 32
  %.35 = load ptr, ptr %.33, align 8, !invariant.load !0
  %.40 = getelementptr i8, ptr %.6, i64 56
  %.42 = load i64, ptr %.40, align 8, !invariant.load !0
  %.44 = getelementptr i8, ptr %.6, i64 48
  %.46 = load ptr, ptr %.44, align 8, !invariant.load !0
  %.55 = getelementptr i8, ptr %.6, i64 64
  %.57 = load ptr, ptr %.55, align 8, !invariant.load !0
  %.66 = getelementptr i8, ptr %.6, i64 80
  %.68 = load ptr, ptr %.66, align 8, !invariant.load !0
  %.77 = getelementptr i8, ptr %.6, i64 96
  %.79 = load ptr, ptr %.77, align 8, !invariant.load !0
  %.122.i = icmp sgt i64 %.42, 0
  br i1 %.122.i, label %B96.i.preheader, label %_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit

B96.i.preheader:                                  ; preds = %entry
  %.92 = getelementptr i8, ptr %.6, i64 112
  %.94 = load ptr, ptr %.92, align 8, !invariant.load !0
  %.88 = getelementptr i8, ptr %.6, i64 128
  %.90 = load i64, ptr %.88, align 8, !invariant.load !0
  %.40.i = getelementptr inbounds i32, ptr %.94, i64 %.90
  %0 = add nsw i64 %.42, -1
  br label %B96.i

B96.i:                                            ; preds = %B96.i.preheader, %B630.i
  %following.2.sroa.0.0.i = phi ptr [ %frontier.2.sroa.0.0.i, %B630.i ], [ %.40.i, %B96.i.preheader ]
  %frontier.2.sroa.0.0.i = phi ptr [ %following.2.sroa.0.0.i, %B630.i ], [ %.94, %B96.i.preheader ]
  %size.3.0.i = phi i64 [ %next_size.3.1.i.lcssa, %B630.i ], [ 0, %B96.i.preheader ]
  %next_source.2.0.i = phi i64 [ %next_source.3.2.i, %B630.i ], [ 0, %B96.i.preheader ]
  %level.4.0.i = phi i64 [ %.919.i, %B630.i ], [ 0, %B96.i.preheader ]
  %.143.i = icmp eq i64 %size.3.0.i, 0
  br i1 %.143.i, label %B108.i, label %B124.i

B108.i:                                           ; preds = %B96.i
  %.149.i = getelementptr inbounds i32, ptr %.57, i64 %next_source.2.0.i
  %.150.i = load i32, ptr %.149.i, align 4, !noalias !1
  %.151.i = sext i32 %.150.i to i64
  br label %B124.i

B124.i:                                           ; preds = %B108.i, %B96.i
  %level.3.1.i = phi i64 [ %.151.i, %B108.i ], [ %level.4.0.i, %B96.i ]
  %.176.i = icmp slt i64 %next_source.2.0.i, %.42
  br i1 %.176.i, label %B158.i, label %B336.i

B158.i:                                           ; preds = %B124.i
  %.198.i = getelementptr inbounds i32, ptr %.57, i64 %next_source.2.0.i
  %.199.i = load i32, ptr %.198.i, align 4, !noalias !1
  %.200.i = sext i32 %.199.i to i64
  %.204.not.i = icmp slt i64 %level.3.1.i, %.200.i
  br i1 %.204.not.i, label %B336.i, label %B182.i

B182.i:                                           ; preds = %B158.i, %B312.i
  %size.4.1.i = phi i64 [ %size.5.2.i, %B312.i ], [ %size.3.0.i, %B158.i ]
  %next_source.4.1.i = phi i64 [ %.227.i, %B312.i ], [ %next_source.2.0.i, %B158.i ]
  %.221.i = getelementptr inbounds i64, ptr %.46, i64 %next_source.4.1.i
  %.222.i = load i64, ptr %.221.i, align 8, !noalias !1
  %.227.i = add i64 %next_source.4.1.i, 1
  %.236.i = getelementptr inbounds i8, ptr %.35, i64 %.222.i
  %.237.i = load i8, ptr %.236.i, align 1, !noalias !1
  %.240.not.i = icmp eq i8 %.237.i, 0
  br i1 %.240.not.i, label %B278.i, label %B224.i

B224.i:                                           ; preds = %B182.i
  %.255.i = getelementptr inbounds i64, ptr %.79, i64 %.222.i
  %.256.i = load i64, ptr %.255.i, align 8, !noalias !1
  %.257.i = icmp eq i64 %.256.i, -1
  br i1 %.257.i, label %B248.i, label %B278.i

B248.i:                                           ; preds = %B224.i
  store i64 -2, ptr %.255.i, align 8, !noalias !1
  %.268.i = trunc i64 %.222.i to i32
  %.271.i = getelementptr inbounds i32, ptr %frontier.2.sroa.0.0.i, i64 %size.4.1.i
  store i32 %.268.i, ptr %.271.i, align 4, !noalias !1
  %.276.i = add nsw i64 %size.4.1.i, 1
  br label %B278.i

B278.i:                                           ; preds = %B248.i, %B224.i, %B182.i
  %size.5.2.i = phi i64 [ %.276.i, %B248.i ], [ %size.4.1.i, %B224.i ], [ %size.4.1.i, %B182.i ]
  %exitcond.not = icmp eq i64 %next_source.4.1.i, %0
  br i1 %exitcond.not, label %B336.i, label %B312.i

B312.i:                                           ; preds = %B278.i
  %.325.i = getelementptr inbounds i32, ptr %.57, i64 %.227.i
  %.326.i = load i32, ptr %.325.i, align 4, !noalias !1
  %.327.i = sext i32 %.326.i to i64
  %.331.not.i = icmp slt i64 %level.3.1.i, %.327.i
  br i1 %.331.not.i, label %B336.i, label %B182.i

B336.i:                                           ; preds = %B312.i, %B278.i, %B158.i, %B124.i
  %size.6.2.i = phi i64 [ %size.3.0.i, %B158.i ], [ %size.3.0.i, %B124.i ], [ %size.5.2.i, %B278.i ], [ %size.5.2.i, %B312.i ]
  %next_source.3.2.i = phi i64 [ %next_source.2.0.i, %B158.i ], [ %next_source.2.0.i, %B124.i ], [ %.227.i, %B312.i ], [ %.42, %B278.i ]
  %storemerge.i = tail call i64 @llvm.smax.i64(i64 %size.6.2.i, i64 0)
  br label %B370.i

B370.i:                                           ; preds = %B370.if.i, %B336.i
  %.377.i.0 = phi i64 [ 0, %B336.i ], [ %.446.i, %B370.if.i ]
  %exitcond12.not = icmp eq i64 %.377.i.0, %storemerge.i
  br i1 %exitcond12.not, label %B454.i.preheader, label %B370.if.i

B454.i.preheader:                                 ; preds = %B370.i
  %.629.i6.not = icmp slt i64 %size.6.2.i, 1
  br i1 %.629.i6.not, label %B630.i, label %B454.if.i

B454.i.loopexit:                                  ; preds = %B626.i, %B454.if.i
  %next_size.2.2.i.lcssa = phi i64 [ %next_size.3.1.i9, %B454.if.i ], [ %next_size.4.3.i, %B626.i ]
  %exitcond13.not = icmp eq i64 %size.6.2.i, %.642.i
  br i1 %exitcond13.not, label %B630.i, label %B454.if.i

B572.i:                                           ; preds = %B536.if.i
  %.846.i = getelementptr inbounds i64, ptr %.79, i64 %.820.i
  %.847.i = load i64, ptr %.846.i, align 8, !noalias !1
  %.848.i = icmp eq i64 %.847.i, -1
  br i1 %.848.i, label %B596.i, label %B626.i

B596.i:                                           ; preds = %B572.i
  store i64 %.713.i.03, ptr %.846.i, align 8, !noalias !1
  %.865.i = getelementptr inbounds i32, ptr %following.2.sroa.0.0.i, i64 %next_size.2.2.i5
  store i32 %.819.i, ptr %.865.i, align 4, !noalias !1
  %.870.i = add nsw i64 %next_size.2.2.i5, 1
  br label %B626.i

B626.i:                                           ; preds = %B536.if.i, %B596.i, %B572.i
  %next_size.4.3.i = phi i64 [ %.870.i, %B596.i ], [ %next_size.2.2.i5, %B572.i ], [ %next_size.2.2.i5, %B536.if.i ]
  %.769.i = icmp samesign ugt i64 %.716.i.04, 1
  br i1 %.769.i, label %B536.if.i, label %B454.i.loopexit

B630.i:                                           ; preds = %B454.i.loopexit, %B454.i.preheader
  %next_size.3.1.i.lcssa = phi i64 [ 0, %B454.i.preheader ], [ %next_size.2.2.i.lcssa, %B454.i.loopexit ]
  %.919.i = add nsw i64 %level.3.1.i, 1
  %.926.i = icmp sgt i64 %next_size.3.1.i.lcssa, 0
  %.941.i = icmp slt i64 %next_source.3.2.i, %.42
  %or.cond.i = select i1 %.926.i, i1 true, i1 %.941.i
  br i1 %or.cond.i, label %B96.i, label %_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit

B370.if.i:                                        ; preds = %B370.i
  %.446.i = add nuw i64 %.377.i.0, 1
  %.478.i = getelementptr inbounds i32, ptr %frontier.2.sroa.0.0.i, i64 %.377.i.0
  %.479.i = load i32, ptr %.478.i, align 4, !noalias !1
  %.480.i = sext i32 %.479.i to i64
  %.483.i = getelementptr inbounds i8, ptr %.68, i64 %.480.i
  %.484.i = load i8, ptr %.483.i, align 1, !noalias !1
  %.487.not.i = icmp eq i8 %.484.i, 0
  br i1 %.487.not.i, label %B370.i, label %_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit

B454.if.i:                                        ; preds = %B454.i.preheader, %B454.i.loopexit
  %next_size.3.1.i9 = phi i64 [ %next_size.2.2.i.lcssa, %B454.i.loopexit ], [ 0, %B454.i.preheader ]
  %.573.i.07 = phi i64 [ %.642.i, %B454.i.loopexit ], [ 0, %B454.i.preheader ]
  %.642.i = add nuw nsw i64 %.573.i.07, 1
  %.676.i = getelementptr inbounds nuw i32, ptr %frontier.2.sroa.0.0.i, i64 %.573.i.07
  %.677.i = load i32, ptr %.676.i, align 4, !noalias !1
  %.678.i = sext i32 %.677.i to i64
  %.682.i = getelementptr inbounds i64, ptr %.13, i64 %.678.i
  %.683.i = load i64, ptr %.682.i, align 8, !noalias !1
  %.688.i = getelementptr i8, ptr %.682.i, i64 8
  %.689.i = load i64, ptr %.688.i, align 8, !noalias !1
  %.726.i = sub i64 %.689.i, %.683.i
  %.769.i2.not = icmp slt i64 %.726.i, 1
  br i1 %.769.i2.not, label %B454.i.loopexit, label %B536.if.i

B536.if.i:                                        ; preds = %B454.if.i, %B626.i
  %next_size.2.2.i5 = phi i64 [ %next_size.4.3.i, %B626.i ], [ %next_size.3.1.i9, %B454.if.i ]
  %.716.i.04 = phi i64 [ %.778.i, %B626.i ], [ %.726.i, %B454.if.i ]
  %.713.i.03 = phi i64 [ %.782.i, %B626.i ], [ %.683.i, %B454.if.i ]
  %.778.i = add nsw i64 %.716.i.04, -1
  %.782.i = add i64 %.713.i.03, 1
  %.818.i = getelementptr inbounds i32, ptr %.24, i64 %.713.i.03
  %.819.i = load i32, ptr %.818.i, align 4, !noalias !1
  %.820.i = sext i32 %.819.i to i64
  %.827.i = getelementptr inbounds i8, ptr %.35, i64 %.820.i
  %.828.i = load i8, ptr %.827.i, align 1, !noalias !1
  %.831.not.i = icmp eq i8 %.828.i, 0
  br i1 %.831.not.i, label %B626.i, label %B572.i

_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit: ; preds = %B630.i, %B370.if.i, %entry
  %storemerge441.i = phi i64 [ -1, %entry ], [ %.480.i, %B370.if.i ], [ -1, %B630.i ]
  store i64 %storemerge441.i, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @nearest-375256dd9d7748cc(i64 %.1) local_unnamed_addr #1 {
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
  %.21 = getelementptr i8, ptr %.4, i64 8
  %.23 = load i64, ptr %.21, align 4, !invariant.load !0
  %.24 = inttoptr i64 %.23 to ptr
  %.25 = getelementptr i8, ptr %.24, i64 16
  %.27 = load i64, ptr %.25, align 4, !invariant.load !0
  %.29 = getelementptr i8, ptr %.24, i64 32
  %.31 = load i64, ptr %.29, align 4, !invariant.load !0
  %.32 = inttoptr i64 %.31 to ptr
  %.35 = load i64, ptr %.32, align 4, !invariant.load !0
  %.37 = getelementptr i8, ptr %.4, i64 16
  %.39 = load i64, ptr %.37, align 4, !invariant.load !0
  %.40 = inttoptr i64 %.39 to ptr
  %.41 = getelementptr i8, ptr %.40, i64 16
  %.43 = load i64, ptr %.41, align 4, !invariant.load !0
  %.45 = getelementptr i8, ptr %.40, i64 32
  %.47 = load i64, ptr %.45, align 4, !invariant.load !0
  %.48 = inttoptr i64 %.47 to ptr
  %.51 = load i64, ptr %.48, align 4, !invariant.load !0
  %.53 = getelementptr i8, ptr %.4, i64 24
  %.55 = load i64, ptr %.53, align 4, !invariant.load !0
  %.56 = inttoptr i64 %.55 to ptr
  %.57 = getelementptr i8, ptr %.56, i64 16
  %.59 = load i64, ptr %.57, align 4, !invariant.load !0
  %.61 = getelementptr i8, ptr %.56, i64 32
  %.63 = load i64, ptr %.61, align 4, !invariant.load !0
  %.64 = inttoptr i64 %.63 to ptr
  %.67 = load i64, ptr %.64, align 4, !invariant.load !0
  %.69 = getelementptr i8, ptr %.4, i64 32
  %.71 = load i64, ptr %.69, align 4, !invariant.load !0
  %.72 = inttoptr i64 %.71 to ptr
  %.73 = getelementptr i8, ptr %.72, i64 16
  %.75 = load i64, ptr %.73, align 4, !invariant.load !0
  %.77 = getelementptr i8, ptr %.72, i64 32
  %.79 = load i64, ptr %.77, align 4, !invariant.load !0
  %.80 = inttoptr i64 %.79 to ptr
  %.83 = load i64, ptr %.80, align 4, !invariant.load !0
  %.85 = getelementptr i8, ptr %.4, i64 40
  %.87 = load i64, ptr %.85, align 4, !invariant.load !0
  %.88 = inttoptr i64 %.87 to ptr
  %.89 = getelementptr i8, ptr %.88, i64 16
  %.91 = load i64, ptr %.89, align 4, !invariant.load !0
  %.93 = getelementptr i8, ptr %.88, i64 32
  %.95 = load i64, ptr %.93, align 4, !invariant.load !0
  %.96 = inttoptr i64 %.95 to ptr
  %.99 = load i64, ptr %.96, align 4, !invariant.load !0
  %.101 = getelementptr i8, ptr %.4, i64 48
  %.103 = load i64, ptr %.101, align 4, !invariant.load !0
  %.104 = inttoptr i64 %.103 to ptr
  %.105 = getelementptr i8, ptr %.104, i64 16
  %.107 = load i64, ptr %.105, align 4, !invariant.load !0
  %.109 = getelementptr i8, ptr %.104, i64 32
  %.111 = load i64, ptr %.109, align 4, !invariant.load !0
  %.112 = inttoptr i64 %.111 to ptr
  %.115 = load i64, ptr %.112, align 4, !invariant.load !0
  %.117 = getelementptr i8, ptr %.4, i64 56
  %.119 = load i64, ptr %.117, align 4, !invariant.load !0
  %.120 = inttoptr i64 %.119 to ptr
  %.121 = getelementptr i8, ptr %.120, i64 16
  %.123 = load i64, ptr %.121, align 4, !invariant.load !0
  %.125 = getelementptr i8, ptr %.120, i64 32
  %.127 = load i64, ptr %.125, align 4, !invariant.load !0
  %.128 = inttoptr i64 %.127 to ptr
  %.131 = load i64, ptr %.128, align 4, !invariant.load !0
  %.137 = getelementptr i8, ptr %.128, i64 8
  %.139 = load i64, ptr %.137, align 4, !invariant.load !0
  %.157 = alloca [17 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.157, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.157, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.157, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.157, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.157, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.157, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.157, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.157, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.157, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.157, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.157, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.157, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.157, i64 104
  %.fca.14.gep = getelementptr inbounds nuw i8, ptr %.157, i64 112
  %.fca.15.gep = getelementptr inbounds nuw i8, ptr %.157, i64 120
  %.fca.16.gep = getelementptr inbounds nuw i8, ptr %.157, i64 128
  store i64 %.11, ptr %.157, align 8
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
  %.160 = alloca i64, align 8
  store i64 0, ptr %.160, align 8
  %.166 = ptrtoint ptr %.157 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v56B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.160, i64 %.166)
  %.168 = load i64, ptr %.160, align 8
  ret i64 %.168
}

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smax.i64(i64, i64) #2

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #2 = { nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels5paths7nearestB3v57B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_201_2922Table_28bool_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29"}
