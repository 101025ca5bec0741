; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v39B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8builtins6ol_max12_3clocals_3e4implB2v9B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE15StarArgUniTupleIxLi2EE = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps5mergeB3v41B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xx23Table_28int32_2c_201_29x23Table_28int32_2c_201_29x23Table_28int32_2c_202_29x = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5build13_queue_checksB3v42B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing8pack_keyB3v24B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAExx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v39B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.34480.i = alloca [1024 x i32], align 4
  %.7 = inttoptr i64 %arg.words to ptr
  %.12 = getelementptr i8, ptr %.7, i64 552
  %.14 = load i64, ptr %.12, align 8, !invariant.load !0
  %.16 = getelementptr i8, ptr %.7, i64 536
  %.18 = load ptr, ptr %.16, align 8, !invariant.load !0
  %.24 = getelementptr i8, ptr %.7, i64 632
  %.26 = load i64, ptr %.24, align 8, !invariant.load !0
  %.28 = getelementptr i8, ptr %.7, i64 624
  %.30 = load ptr, ptr %.28, align 8, !invariant.load !0
  %.39 = getelementptr i8, ptr %.7, i64 656
  %.41 = load i64, ptr %.39, align 8, !invariant.load !0
  %.43 = getelementptr i8, ptr %.7, i64 640
  %.45 = load ptr, ptr %.43, align 8, !invariant.load !0
  %.54 = getelementptr i8, ptr %.7, i64 664
  %.56 = load ptr, ptr %.54, align 8, !invariant.load !0
  %.65 = getelementptr i8, ptr %.7, i64 680
  %.67 = load ptr, ptr %.65, align 8, !invariant.load !0
  %.72 = getelementptr i8, ptr %.7, i64 696
  %.74 = load i64, ptr %.72, align 8, !invariant.load !0
  %.75 = add i64 %arg.words, 704
  %.76 = add i64 %arg.words, 776
  call void @llvm.lifetime.start.p0(ptr nonnull %.34480.i)
  %.59.i = inttoptr i64 %.75 to ptr
  %.60.i = getelementptr i8, ptr %.59.i, i64 24
  %.62.i = load i64, ptr %.60.i, align 8, !invariant.load !0, !noalias !1
  %.74.i = getelementptr i8, ptr %.7, i64 496
  %.76.i = load i64, ptr %.74.i, align 8, !invariant.load !0, !noalias !1
  %.77.i = shl nsw i64 %.76.i, 7
  %.78.i = sub nsw i64 %.62.i, %.77.i
  %.80.i = inttoptr i64 %.76 to ptr
  %.81.i = getelementptr i8, ptr %.80.i, i64 24
  %.83.i = load i64, ptr %.81.i, align 8, !invariant.load !0, !noalias !1
  %.98.i = getelementptr i8, ptr %.7, i64 472
  %.100.i = load i64, ptr %.98.i, align 8, !invariant.load !0, !noalias !1
  %.125.i = sub nsw i64 %.83.i, %.100.i
  %.280.i = getelementptr i8, ptr %.80.i, i64 56
  %.214.i330.not = icmp slt i64 %.26, 1
  br i1 %.214.i330.not, label %_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5.exit, label %B406.i.lr.ph

B406.i.lr.ph:                                     ; preds = %entry
  %.22 = add i64 %arg.words, 560
  %.261.i = getelementptr i8, ptr %.59.i, i64 56
  %.263.i = load ptr, ptr %.261.i, align 8, !invariant.load !0, !noalias !1
  %.269.i = getelementptr inbounds nuw i8, ptr %.263.i, i64 8
  %.331.i = inttoptr i64 %.22 to ptr
  %.336.i = getelementptr i8, ptr %.331.i, i64 32
  %.358.i = getelementptr i8, ptr %.331.i, i64 48
  %.389.i = getelementptr i8, ptr %.7, i64 72
  %.586.i275.not = icmp slt i64 %.76.i, 1
  %.36.i = getelementptr i8, ptr %.7, i64 96
  %.53.i = getelementptr i8, ptr %.7, i64 216
  %.66.i = getelementptr i8, ptr %.7, i64 280
  %.19.i205 = getelementptr i8, ptr %.7, i64 144
  %.95.i209 = getelementptr i8, ptr %.7, i64 184
  %.91.i212 = getelementptr i8, ptr %.7, i64 192
  %.186.i = getelementptr i8, ptr %.7, i64 200
  %.39.i = getelementptr i8, ptr %.7, i64 176
  %.43.i = getelementptr i8, ptr %.7, i64 160
  %.910.i = getelementptr i8, ptr %.7, i64 504
  %.219.i = sub i64 %.14, %.76.i
  %spec.select269 = tail call i64 @llvm.smax.i64(i64 %.219.i, i64 0)
  %.262.i23285.not = icmp slt i64 %.219.i, 1
  %.973.i = getelementptr i8, ptr %.7, i64 328
  %.62.i31 = icmp slt i64 %.76.i, %.14
  %.1145.i = getelementptr i8, ptr %.7, i64 408
  %.26.i = getelementptr i8, ptr %.7, i64 440
  %.42.i = getelementptr i8, ptr %.7, i64 456
  %.87.i = getelementptr i8, ptr %.7, i64 392
  %.13.i106 = getelementptr i8, ptr %.59.i, i64 8
  %.107.i119 = getelementptr i8, ptr %.59.i, i64 16
  %.532.i68324.not = icmp slt i64 %.100.i, 1
  %.13.i134 = getelementptr i8, ptr %.80.i, i64 8
  %.107.i147 = getelementptr i8, ptr %.80.i, i64 16
  %.827.i = getelementptr i8, ptr %.80.i, i64 48
  %.831.i = getelementptr i8, ptr %.80.i, i64 32
  %0 = add i64 %.14, -1
  %1 = shl i64 %.41, 2
  br label %B406.i

B402.i.loopexit:                                  ; preds = %B1728.i, %B1616.i
  %exitcond357.not = icmp eq i64 %.227.i, %.26
  br i1 %exitcond357.not, label %_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5.exit, label %B406.i

B406.i:                                           ; preds = %B406.i.lr.ph, %B402.i.loopexit
  %.157.i.0331 = phi i64 [ 0, %B406.i.lr.ph ], [ %.227.i, %B402.i.loopexit ]
  %2 = mul i64 %1, %.157.i.0331
  %scevgep347 = getelementptr i8, ptr %.45, i64 %2
  %.227.i = add nuw nsw i64 %.157.i.0331, 1
  %.270.i = load i64, ptr %.269.i, align 8, !noalias !1
  %.272.i = icmp sgt i64 %.270.i, %.78.i
  br i1 %.272.i, label %_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5.exit, label %B452.i

B452.i:                                           ; preds = %B406.i
  %.282.i = load ptr, ptr %.280.i, align 8, !invariant.load !0, !noalias !1
  %.288.i = getelementptr inbounds nuw i8, ptr %.282.i, i64 8
  %.289.i = load i64, ptr %.288.i, align 8, !noalias !1
  %.291.i = icmp sgt i64 %.289.i, %.125.i
  br i1 %.291.i, label %_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5.exit, label %B504.i

B504.i:                                           ; preds = %B452.i
  %.338.i = load ptr, ptr %.336.i, align 8, !invariant.load !0, !noalias !1
  %.346.i = getelementptr inbounds nuw i64, ptr %.30, i64 %.157.i.0331
  %.347.i = load i64, ptr %.346.i, align 8, !noalias !1
  %.350.i = getelementptr inbounds i64, ptr %.338.i, i64 %.347.i
  %.351.i = load i64, ptr %.350.i, align 8, !noalias !1
  %.360.i = load ptr, ptr %.358.i, align 8, !invariant.load !0, !noalias !1
  %.372.i = getelementptr inbounds i32, ptr %.360.i, i64 %.347.i
  %.373.i = load i32, ptr %.372.i, align 4, !noalias !1
  %.374.i = sext i32 %.373.i to i64
  %.378.i = ashr i64 %.351.i, 24
  %.391.i = load ptr, ptr %.389.i, align 8, !invariant.load !0, !noalias !1
  %.409.idx.i = mul nsw i64 %.374.i, 88
  %.409.i = getelementptr inbounds i8, ptr %.391.i, i64 %.409.idx.i
  %.410.i = getelementptr inbounds nuw i8, ptr %.409.i, i64 16
  %.411.i = load i64, ptr %.410.i, align 8, !noalias !1
  %.420.i = add nsw i64 %.378.i, %.74
  %.421.i = lshr i64 %.351.i, 16
  %.422.i = and i64 %.421.i, 255
  %.423.i = add nsw i64 %.420.i, %.422.i
  %.426.i = trunc i64 %.423.i to i32
  %.429.i = getelementptr inbounds nuw i32, ptr %.56, i64 %.157.i.0331
  store i32 %.426.i, ptr %.429.i, align 4, !noalias !1
  %.436.i = trunc i64 %.351.i to i16
  %.439.i = getelementptr inbounds nuw i16, ptr %.67, i64 %.157.i.0331
  store i16 %.436.i, ptr %.439.i, align 2, !noalias !1
  %.444.i = mul nsw i64 %.378.i, %.14
  %.447.i = getelementptr inbounds i32, ptr %.18, i64 %.444.i
  %.456.i = mul nsw i64 %.157.i.0331, %.41
  %.459.i = getelementptr inbounds i32, ptr %.45, i64 %.456.i
  br i1 %.586.i275.not, label %B858.i, label %B830.if.i

B858.i:                                           ; preds = %B830.if.i, %B504.i
  %.644.i = getelementptr inbounds nuw i8, ptr %.409.i, i64 24
  %.645.i = load i64, ptr %.644.i, align 8, !noalias !1
  %.646.i = icmp eq i64 %.645.i, 0
  br i1 %.646.i, label %B902.i, label %B1278.i

B902.i:                                           ; preds = %B858.i
  %.653.i = getelementptr inbounds nuw i8, ptr %.409.i, i64 32
  %.654.i = load i64, ptr %.653.i, align 8, !noalias !1
  %.660.i = add nsw i64 %.654.i, 1
  %.685.i = load ptr, ptr %.53.i, align 8, !invariant.load !0, !noalias !1
  %.698.i = load i64, ptr %.39.i, align 8, !invariant.load !0, !noalias !1
  %.702.i = load ptr, ptr %.43.i, align 8, !invariant.load !0, !noalias !1
  %.710.i = getelementptr inbounds i32, ptr %.447.i, i64 %.654.i
  %.711.i = load i32, ptr %.710.i, align 4, !noalias !1
  %.712.i = sext i32 %.711.i to i64
  %.716.i = getelementptr inbounds nuw i8, ptr %.409.i, i64 40
  %.717.i = load i64, ptr %.716.i, align 8, !noalias !1
  %.725.i = mul nsw i64 %.698.i, %.712.i
  %.728.i = getelementptr inbounds i32, ptr %.702.i, i64 %.725.i
  %.729.i = getelementptr inbounds i32, ptr %.728.i, i64 %.717.i
  %.730.i = load i32, ptr %.729.i, align 4, !noalias !1
  %.731.i = sext i32 %.730.i to i64
  %.736.idx.i = shl nsw i64 %.731.i, 4
  %.736.i = getelementptr inbounds i8, ptr %.685.i, i64 %.736.idx.i
  %.749.i = load i32, ptr %.736.i, align 4, !noalias !1
  %.756.i = getelementptr inbounds i32, ptr %.459.i, i64 %.654.i
  store i32 %.749.i, ptr %.756.i, align 4, !noalias !1
  %.761.i = getelementptr inbounds nuw i8, ptr %.736.i, i64 8
  %.762.i = load i32, ptr %.761.i, align 4, !noalias !1
  %.768.i = getelementptr inbounds nuw i8, ptr %.736.i, i64 12
  %.769.i = load i32, ptr %.768.i, align 4, !noalias !1
  %.771.i = icmp slt i32 %.762.i, %.769.i
  br i1 %.771.i, label %B1144.i.preheader, label %B1444.i

B1144.i.preheader:                                ; preds = %B902.i
  %.781.i = load ptr, ptr %.66.i, align 8, !invariant.load !0, !noalias !1
  %.790.i = sext i32 %.762.i to i64
  %invariant.gep = getelementptr i32, ptr %.781.i, i64 %.790.i
  %.823.i = sext i32 %.769.i to i64
  %invariant.op = sub nsw i64 %.823.i, %.790.i
  %smax = tail call i64 @llvm.smax.i64(i64 %invariant.op, i64 1)
  %3 = shl nuw nsw i64 %smax, 2
  call void @llvm.memcpy.p0.p0.i64(ptr noundef nonnull align 4 dereferenceable(1) %.34480.i, ptr noundef nonnull align 4 dereferenceable(1) %invariant.gep, i64 %3, i1 false), !noalias !1
  br label %B1344.i

B1278.i:                                          ; preds = %B858.i
  %.38.i = load ptr, ptr %.36.i, align 8, !invariant.load !0, !noalias !4
  %.55.i = load ptr, ptr %.53.i, align 8, !invariant.load !0, !noalias !4
  %.68.i = load ptr, ptr %.66.i, align 8, !invariant.load !0, !noalias !4
  %.112.i = load i64, ptr %.409.i, align 8, !noalias !4
  %.143.i = getelementptr inbounds nuw i8, ptr %.409.i, i64 8
  %.144.i = load i64, ptr %.143.i, align 8, !noalias !4
  %.171.i2 = icmp slt i64 %.112.i, %.144.i
  br i1 %.171.i2, label %B156.i.preheader, label %B1444.i

B156.i.preheader:                                 ; preds = %B1278.i
  %.21.i206 = load ptr, ptr %.19.i205, align 8, !invariant.load !0, !noalias !7
  br label %B156.i

B156.i:                                           ; preds = %B156.i.preheader, %B720.i
  %count.4.0.i = phi i64 [ %count.3.1.i.lcssa, %B720.i ], [ 0, %B156.i.preheader ]
  %outcome.2.0.i = phi i64 [ %storemerge.i217, %B720.i ], [ 0, %B156.i.preheader ]
  %i.2.0.i = phi i64 [ %.805.i, %B720.i ], [ %.112.i, %B156.i.preheader ]
  %.194.idx.i = mul nsw i64 %i.2.0.i, 12
  %.194.i = getelementptr inbounds i8, ptr %.38.i, i64 %.194.idx.i
  %.196.i = load i32, ptr %.194.i, align 4, !noalias !4
  %.197.i = sext i32 %.196.i to i64
  %.216.i = getelementptr inbounds nuw i8, ptr %.194.i, i64 4
  %.217.i = load i32, ptr %.216.i, align 4, !noalias !4
  %.218.i = sext i32 %.217.i to i64
  %.222.i = icmp eq i32 %.217.i, -1
  br i1 %.222.i, label %B238.i, label %B286.i

B238.i:                                           ; preds = %B156.i
  %.240.idx.i = shl nuw nsw i64 %outcome.2.0.i, 4
  %.240.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.240.idx.i
  %.241.i = getelementptr inbounds nuw i8, ptr %.240.i, i64 12
  %.242.i = load i32, ptr %.241.i, align 4, !noalias !4
  %.243.i = sext i32 %.242.i to i64
  %.247.i = getelementptr inbounds i32, ptr %.68.i, i64 %.243.i
  %.248.i = load i32, ptr %.247.i, align 4, !noalias !4
  %.249.i = sext i32 %.248.i to i64
  %.251.i = add nsw i64 %.249.i, %.197.i
  br label %B286.i

B286.i:                                           ; preds = %B238.i, %B156.i
  %event_id.2.1.i = phi i64 [ %.251.i, %B238.i ], [ %.218.i, %B156.i ]
  %.261.i4 = getelementptr inbounds i32, ptr %.459.i, i64 %.197.i
  %.262.i = load i32, ptr %.261.i4, align 4, !noalias !4
  %.263.i5 = sext i32 %.262.i to i64
  %.28.i207 = getelementptr inbounds i32, ptr %.21.i206, i64 %event_id.2.1.i
  %.29.i208 = load i32, ptr %.28.i207, align 4, !noalias !7
  %.31.i = icmp sgt i32 %.29.i208, -1
  br i1 %.31.i, label %B38.i, label %B90.i

B38.i:                                            ; preds = %B286.i
  %.30.i218 = zext nneg i32 %.29.i208 to i64
  %.41.i = load i64, ptr %.39.i, align 8, !invariant.load !0, !noalias !7
  %.45.i219 = load ptr, ptr %.43.i, align 8, !invariant.load !0, !noalias !7
  %.79.i = mul nsw i64 %.41.i, %.263.i5
  %.82.i = getelementptr inbounds i32, ptr %.45.i219, i64 %.79.i
  %.83.i220 = getelementptr inbounds nuw i32, ptr %.82.i, i64 %.30.i218
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

B90.i:                                            ; preds = %B286.i
  %.97.i210 = load ptr, ptr %.95.i209, align 8, !invariant.load !0, !noalias !7
  %.6.i.i = shl nsw i64 %.263.i5, 32
  %.7.i.i = or i64 %.6.i.i, %event_id.2.1.i
  %.8.i.i = add nsw i64 %.7.i.i, 1
  %.93.i213 = load i64, ptr %.91.i212, align 8, !invariant.load !0, !noalias !7
  %.24.i.i = add nsw i64 %.93.i213, -1
  %.29.i.i = mul i64 %.8.i.i, -7046029254386353131
  %.30.i.i = lshr i64 %.29.i.i, 32
  %.32.i.i = and i64 %.24.i.i, %.30.i.i
  %.44.i.i = getelementptr inbounds nuw i64, ptr %.97.i210, i64 %.32.i.i
  %.45.i.i = load i64, ptr %.44.i.i, align 8, !noalias !10
  %.46.not.i.i = icmp eq i64 %.45.i.i, 0
  %.64.not.i.i = icmp eq i64 %.45.i.i, %.8.i.i
  %or.cond.i.i = or i1 %.46.not.i.i, %.64.not.i.i
  br i1 %or.cond.i.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, label %B172.i.i

B172.i.i:                                         ; preds = %B90.i, %B172.i.i
  %slot.2.0.i.i = phi i64 [ %.74.i.i, %B172.i.i ], [ %.32.i.i, %B90.i ]
  %.70.i.i = add i64 %slot.2.0.i.i, 1
  %.74.i.i = and i64 %.70.i.i, %.24.i.i
  %.85.i.i = getelementptr inbounds i64, ptr %.97.i210, i64 %.74.i.i
  %.86.i.i = load i64, ptr %.85.i.i, align 8, !noalias !10
  %.87.not.i.i = icmp eq i64 %.86.i.i, 0
  %.104.not.i.i = icmp eq i64 %.86.i.i, %.8.i.i
  %or.cond43.i.i = or i1 %.87.not.i.i, %.104.not.i.i
  br i1 %or.cond43.i.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, label %B172.i.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i: ; preds = %B172.i.i, %B90.i
  %.177.i = phi i64 [ %.45.i.i, %B90.i ], [ %.86.i.i, %B172.i.i ]
  %slot.3.1.i.i = phi i64 [ %.32.i.i, %B90.i ], [ %.74.i.i, %B172.i.i ]
  %.178.not.i = icmp eq i64 %.177.i, 0
  br i1 %.178.not.i, label %B348.i, label %B186.i215

B186.i215:                                        ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i
  %.188.i = load ptr, ptr %.186.i, align 8, !invariant.load !0, !noalias !7
  %.197.i216 = getelementptr inbounds i32, ptr %.188.i, i64 %slot.3.1.i.i
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit: ; preds = %B38.i, %B186.i215
  %storemerge.i217.in.in = phi ptr [ %.83.i220, %B38.i ], [ %.197.i216, %B186.i215 ]
  %storemerge.i217.in = load i32, ptr %storemerge.i217.in.in, align 4, !noalias !7
  %storemerge.i217 = sext i32 %storemerge.i217.in to i64
  %.301.i = icmp slt i32 %storemerge.i217.in, 0
  br i1 %.301.i, label %B348.i, label %B510.i

B348.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %storemerge.i217224 = phi i64 [ %storemerge.i217, %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit ], [ -2, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i ]
  %.377.i = sub i64 %i.2.0.i, %.112.i
  %.420.i12282.not = icmp slt i64 %.377.i, 1
  br i1 %.420.i12282.not, label %B1344.i, label %B420.if.i

B510.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %.570.idx.i = shl nuw nsw i64 %storemerge.i217, 4
  %.570.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.570.idx.i
  %.572.i = load i32, ptr %.570.i, align 4, !noalias !4
  store i32 %.572.i, ptr %.261.i4, align 4, !noalias !4
  %.623.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 8
  %.624.i = load i32, ptr %.623.i, align 4, !noalias !4
  %.625.i = sext i32 %.624.i to i64
  %.641.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 12
  %.642.i = load i32, ptr %.641.i, align 4, !noalias !4
  %.643.i = sext i32 %.642.i to i64
  %.680.i = sub nsw i64 %.643.i, %.625.i
  %.723.i278.not = icmp slt i64 %.680.i, 1
  br i1 %.723.i278.not, label %B720.i, label %B682.if.i.preheader

B682.if.i.preheader:                              ; preds = %B510.i
  %4 = shl i64 %count.4.0.i, 2
  %scevgep = getelementptr i8, ptr %.34480.i, i64 %4
  %5 = shl nsw i64 %.625.i, 2
  %scevgep340 = getelementptr i8, ptr %.68.i, i64 %5
  %6 = shl nuw nsw i64 %.680.i, 2
  call void @llvm.memcpy.p0.p0.i64(ptr align 4 %scevgep, ptr align 4 %scevgep340, i64 %6, i1 false), !noalias !4
  %7 = add i64 %count.4.0.i, %.680.i
  br label %B720.i

B720.i:                                           ; preds = %B682.if.i.preheader, %B510.i
  %count.3.1.i.lcssa = phi i64 [ %count.4.0.i, %B510.i ], [ %7, %B682.if.i.preheader ]
  %.805.i = add i64 %i.2.0.i, 1
  %exitcond341.not = icmp eq i64 %.805.i, %.144.i
  br i1 %exitcond341.not, label %B1340.i, label %B156.i

B420.if.i:                                        ; preds = %B348.i, %B420.if.i
  %.367.i.0284 = phi i64 [ %.429.i14, %B420.if.i ], [ %.377.i, %B348.i ]
  %.364.i.0283 = phi i64 [ %.433.i, %B420.if.i ], [ %.112.i, %B348.i ]
  %.429.i14 = add nsw i64 %.367.i.0284, -1
  %.433.i = add i64 %.364.i.0283, 1
  %.471.i.idx = mul nsw i64 %.364.i.0283, 12
  %.471.i = getelementptr inbounds i8, ptr %.38.i, i64 %.471.i.idx
  %.473.i = load i32, ptr %.471.i, align 4, !noalias !4
  %.474.i = sext i32 %.473.i to i64
  %.486.i = getelementptr inbounds i32, ptr %.447.i, i64 %.474.i
  %.487.i = load i32, ptr %.486.i, align 4, !noalias !4
  %.510.i = getelementptr inbounds i32, ptr %.459.i, i64 %.474.i
  store i32 %.487.i, ptr %.510.i, align 4, !noalias !4
  %.420.i12 = icmp samesign ugt i64 %.367.i.0284, 1
  br i1 %.420.i12, label %B420.if.i, label %B1344.i

B1340.i:                                          ; preds = %B720.i
  %.903.not.i = icmp eq i64 %count.3.1.i.lcssa, 0
  br i1 %.903.not.i, label %B1444.i, label %B1344.i

B1344.i:                                          ; preds = %B420.if.i, %B1144.i.preheader, %B348.i, %B1340.i
  %first.2.1.i240 = phi i64 [ 0, %B348.i ], [ 0, %B1340.i ], [ %.654.i, %B1144.i.preheader ], [ 0, %B420.if.i ]
  %last.2.1.i239 = phi i64 [ %.76.i, %B348.i ], [ %.76.i, %B1340.i ], [ %.660.i, %B1144.i.preheader ], [ %.76.i, %B420.if.i ]
  %count.5.1.i238 = phi i64 [ %storemerge.i217224, %B348.i ], [ %count.3.1.i.lcssa, %B1340.i ], [ %smax, %B1144.i.preheader ], [ %storemerge.i217224, %B420.if.i ]
  %.912.i = load i64, ptr %.910.i, align 8, !invariant.load !0, !noalias !1
  %.913.not.i = icmp eq i64 %.912.i, 0
  br i1 %.913.not.i, label %B1358.i, label %B1444.i

B1358.i:                                          ; preds = %B1344.i
  %.117.i295.not = icmp slt i64 %count.5.1.i238, 1
  br i1 %.117.i295.not, label %B1444.i, label %B44.if.i

B156.i24:                                         ; preds = %B116.if.i, %B44.if.i
  %copies.3.1.i.lcssa = phi i64 [ %..i, %B44.if.i ], [ %.319.i, %B116.if.i ]
  %.413.i290.not = icmp slt i64 %count.2.0.i298, 1
  br i1 %.413.i290.not, label %B266.i, label %B186.if.i

B266.i:                                           ; preds = %B186.if.i, %B156.i24
  %copies.4.1.i.lcssa = phi i64 [ %copies.3.1.i.lcssa, %B156.i24 ], [ %.462.i, %B186.if.i ]
  %.516.i = icmp sgt i64 %copies.4.1.i.lcssa, 0
  br i1 %.516.i, label %B303.i, label %B280.i

B280.i:                                           ; preds = %B266.i
  %.550.i = getelementptr inbounds i32, ptr %.34480.i, i64 %count.2.0.i298
  store i32 %.159.i, ptr %.550.i, align 4, !noalias !13
  %.555.i = add nsw i64 %count.2.0.i298, 1
  br label %B303.i

B303.i:                                           ; preds = %B280.i, %B266.i
  %count.3.1.i25 = phi i64 [ %.555.i, %B280.i ], [ %count.2.0.i298, %B266.i ]
  %exitcond344.not = icmp eq i64 %count.5.1.i238, %.130.i
  br i1 %exitcond344.not, label %B1444.i, label %B44.if.i

B44.if.i:                                         ; preds = %B1358.i, %B303.i
  %count.2.0.i298 = phi i64 [ %count.3.1.i25, %B303.i ], [ 0, %B1358.i ]
  %.59.i15.0296 = phi i64 [ %.130.i, %B303.i ], [ 0, %B1358.i ]
  %.130.i = add nuw nsw i64 %.59.i15.0296, 1
  %.158.i = getelementptr inbounds nuw i32, ptr %.34480.i, i64 %.59.i15.0296
  %.159.i = load i32, ptr %.158.i, align 4, !noalias !13
  %.160.i20 = sext i32 %.159.i to i64
  %.166.i = icmp eq i64 %.411.i, %.160.i20
  %..i = sext i1 %.166.i to i64
  br i1 %.262.i23285.not, label %B156.i24, label %B116.if.i

B116.if.i:                                        ; preds = %B44.if.i, %B116.if.i
  %copies.3.1.i288 = phi i64 [ %.319.i, %B116.if.i ], [ %..i, %B44.if.i ]
  %.209.i.0287 = phi i64 [ %.271.i29, %B116.if.i ], [ %spec.select269, %B44.if.i ]
  %.206.i.0286 = phi i64 [ %.275.i30, %B116.if.i ], [ %.76.i, %B44.if.i ]
  %.271.i29 = add nsw i64 %.209.i.0287, -1
  %.275.i30 = add i64 %.206.i.0286, 1
  %.311.i = getelementptr inbounds i32, ptr %.447.i, i64 %.206.i.0286
  %.312.i = load i32, ptr %.311.i, align 4, !noalias !13
  %.315.i = icmp eq i32 %.312.i, %.159.i
  %.318.i = zext i1 %.315.i to i64
  %.319.i = add nsw i64 %copies.3.1.i288, %.318.i
  %.262.i23 = icmp sgt i64 %.209.i.0287, 1
  br i1 %.262.i23, label %B116.if.i, label %B156.i24

B186.if.i:                                        ; preds = %B156.i24, %B186.if.i
  %copies.4.1.i293 = phi i64 [ %.462.i, %B186.if.i ], [ %copies.3.1.i.lcssa, %B156.i24 ]
  %.357.i.0291 = phi i64 [ %.426.i28, %B186.if.i ], [ 0, %B156.i24 ]
  %.426.i28 = add nuw nsw i64 %.357.i.0291, 1
  %.454.i = getelementptr inbounds nuw i32, ptr %.34480.i, i64 %.357.i.0291
  %.455.i = load i32, ptr %.454.i, align 4, !noalias !13
  %.458.i = icmp eq i32 %.455.i, %.159.i
  %.461.i = zext i1 %.458.i to i64
  %.462.i = add nsw i64 %copies.4.1.i293, %.461.i
  %exitcond343.not = icmp eq i64 %count.2.0.i298, %.426.i28
  br i1 %exitcond343.not, label %B266.i, label %B186.if.i

B1444.i:                                          ; preds = %B303.i, %B1358.i, %B1278.i, %B902.i, %B1344.i, %B1340.i
  %first.2.1.i232 = phi i64 [ %first.2.1.i240, %B1344.i ], [ %.654.i, %B902.i ], [ 0, %B1340.i ], [ 0, %B1278.i ], [ %first.2.1.i240, %B1358.i ], [ %first.2.1.i240, %B303.i ]
  %last.2.1.i231 = phi i64 [ %last.2.1.i239, %B1344.i ], [ %.660.i, %B902.i ], [ %.76.i, %B1340.i ], [ %.76.i, %B1278.i ], [ %last.2.1.i239, %B1358.i ], [ %last.2.1.i239, %B303.i ]
  %count.7.1.i = phi i64 [ %count.5.1.i238, %B1344.i ], [ 0, %B902.i ], [ 0, %B1340.i ], [ 0, %B1278.i ], [ 0, %B1358.i ], [ %count.3.1.i25, %B303.i ]
  %.975.i = load ptr, ptr %.973.i, align 8, !invariant.load !0, !noalias !1
  br i1 %.62.i31, label %B46.i, label %B230.i

B46.i:                                            ; preds = %B1444.i
  %.97.i = getelementptr inbounds i32, ptr %.447.i, i64 %.76.i
  %.98.i48 = load i32, ptr %.97.i, align 4, !noalias !16
  %.100.i49 = icmp sgt i32 %.98.i48, -1
  br i1 %.100.i49, label %B74.i, label %B230.i

B74.i:                                            ; preds = %B46.i, %B202.i
  %.120.i = phi i32 [ %.239.i, %B202.i ], [ %.98.i48, %B46.i ]
  %removed.2.0.i = phi i64 [ %removed.3.1.i, %B202.i ], [ %.411.i, %B46.i ]
  %size.3.0.i = phi i64 [ %size.4.1.i, %B202.i ], [ %.76.i, %B46.i ]
  %j.3.0.i = phi i64 [ %.183.i, %B202.i ], [ %.76.i, %B46.i ]
  %.121.i = zext nneg i32 %.120.i to i64
  %.123.i50 = icmp eq i64 %removed.2.0.i, %.121.i
  br i1 %.123.i50, label %B158.i, label %B118.i

B118.i:                                           ; preds = %B74.i
  %.170.i = getelementptr inbounds i32, ptr %.459.i, i64 %size.3.0.i
  store i32 %.120.i, ptr %.170.i, align 4, !noalias !16
  %.173.i = add nsw i64 %size.3.0.i, 1
  br label %B158.i

B158.i:                                           ; preds = %B118.i, %B74.i
  %size.4.1.i = phi i64 [ %.173.i, %B118.i ], [ %size.3.0.i, %B74.i ]
  %removed.3.1.i = phi i64 [ %removed.2.0.i, %B118.i ], [ -1, %B74.i ]
  %exitcond345.not = icmp eq i64 %j.3.0.i, %0
  br i1 %exitcond345.not, label %B230.i, label %B202.i

B202.i:                                           ; preds = %B158.i
  %.183.i = add i64 %j.3.0.i, 1
  %.238.i = getelementptr inbounds i32, ptr %.447.i, i64 %.183.i
  %.239.i = load i32, ptr %.238.i, align 4, !noalias !16
  %.241.i53 = icmp sgt i32 %.239.i, -1
  br i1 %.241.i53, label %B74.i, label %B230.i

B230.i:                                           ; preds = %B202.i, %B158.i, %B46.i, %B1444.i
  %size.6.1.i = phi i64 [ %.76.i, %B46.i ], [ %.76.i, %B1444.i ], [ %size.4.1.i, %B158.i ], [ %size.4.1.i, %B202.i ]
  %.358.i34300.not = icmp slt i64 %count.7.1.i, 1
  br i1 %.358.i34300.not, label %B496.i, label %B260.if.i

B296.i:                                           ; preds = %B260.if.i
  %.401.i = sext i32 %.400.i to i64
  %8 = getelementptr i32, ptr %.459.i, i64 %size.5.0.i303
  %.439.i41 = getelementptr i8, ptr %8, i64 -4
  %.440.i = load i32, ptr %.439.i41, align 4, !noalias !16
  %.441.i = sext i32 %.440.i to i64
  %.445.i = getelementptr inbounds i32, ptr %.975.i, i64 %.441.i
  %.446.i = load i32, ptr %.445.i, align 4, !noalias !16
  %.452.i = getelementptr inbounds i32, ptr %.975.i, i64 %.401.i
  %.453.i = load i32, ptr %.452.i, align 4, !noalias !16
  %.455.i42 = icmp sgt i32 %.446.i, %.453.i
  br i1 %.455.i42, label %B354.i, label %B470.i

B354.i:                                           ; preds = %B296.i, %B412.i
  %index.2.1.i = phi i64 [ %.461.i43, %B412.i ], [ %size.5.0.i303, %B296.i ]
  %.461.i43 = add nsw i64 %index.2.1.i, -1
  %.473.i44 = getelementptr inbounds i32, ptr %.459.i, i64 %.461.i43
  %.474.i45 = load i32, ptr %.473.i44, align 4, !noalias !16
  %.489.i = getelementptr inbounds i32, ptr %.459.i, i64 %index.2.1.i
  store i32 %.474.i45, ptr %.489.i, align 4, !noalias !16
  %.503.i = icmp sgt i64 %.461.i43, %.76.i
  br i1 %.503.i, label %B412.i, label %B470.i

B412.i:                                           ; preds = %B354.i
  %.526.i = getelementptr i8, ptr %.489.i, i64 -8
  %.527.i = load i32, ptr %.526.i, align 4, !noalias !16
  %.528.i = sext i32 %.527.i to i64
  %.532.i = getelementptr inbounds i32, ptr %.975.i, i64 %.528.i
  %.533.i46 = load i32, ptr %.532.i, align 4, !noalias !16
  %.540.i = load i32, ptr %.452.i, align 4, !noalias !16
  %.542.i = icmp sgt i32 %.533.i46, %.540.i
  br i1 %.542.i, label %B354.i, label %B470.i

B470.i:                                           ; preds = %B412.i, %B354.i, %B260.if.i, %B296.i
  %index.3.2.i = phi i64 [ %size.5.0.i303, %B296.i ], [ %size.5.0.i303, %B260.if.i ], [ %.461.i43, %B412.i ], [ %.76.i, %B354.i ]
  %.571.i = getelementptr inbounds i32, ptr %.459.i, i64 %index.3.2.i
  store i32 %.400.i, ptr %.571.i, align 4, !noalias !16
  %.576.i = add nsw i64 %size.5.0.i303, 1
  %exitcond346.not = icmp eq i64 %count.7.1.i, %.371.i39
  br i1 %exitcond346.not, label %B496.i, label %B260.if.i

B496.i:                                           ; preds = %B470.i, %B230.i
  %size.5.0.i.lcssa = phi i64 [ %size.6.1.i, %B230.i ], [ %.576.i, %B470.i ]
  %.645.i35 = sub i64 %.41, %size.5.0.i.lcssa
  %.688.i305.not = icmp slt i64 %.645.i35, 1
  br i1 %.688.i305.not, label %B1540.i.preheader, label %B550.if.i.preheader

B550.if.i.preheader:                              ; preds = %B496.i
  %9 = shl i64 %size.5.0.i.lcssa, 2
  %scevgep348 = getelementptr i8, ptr %scevgep347, i64 %9
  %10 = shl nuw i64 %.645.i35, 2
  tail call void @llvm.memset.p0.i64(ptr align 4 %scevgep348, i8 -1, i64 %10, i1 false), !noalias !16
  br label %B1540.i.preheader

B1540.i.preheader:                                ; preds = %B550.if.i.preheader, %B496.i
  br i1 %.358.i34300.not, label %B1616.i, label %B1540.if.i.lr.ph

B1540.if.i.lr.ph:                                 ; preds = %B1540.i.preheader
  %.1147.i = load ptr, ptr %.1145.i, align 8, !invariant.load !0, !noalias !1
  br label %B1540.if.i

B260.if.i:                                        ; preds = %B230.i, %B470.i
  %size.5.0.i303 = phi i64 [ %.576.i, %B470.i ], [ %size.6.1.i, %B230.i ]
  %.302.i.0301 = phi i64 [ %.371.i39, %B470.i ], [ 0, %B230.i ]
  %.371.i39 = add nuw nsw i64 %.302.i.0301, 1
  %.399.i = getelementptr inbounds nuw i32, ptr %.34480.i, i64 %.302.i.0301
  %.400.i = load i32, ptr %.399.i, align 4, !noalias !16
  %.415.i = icmp sgt i64 %size.5.0.i303, %.76.i
  br i1 %.415.i, label %B296.i, label %B470.i

B1582.i:                                          ; preds = %B1540.if.i
  store i8 1, ptr %.1159.i, align 1, !noalias !1
  br label %B1614.i

B1614.i:                                          ; preds = %B1540.if.i, %B1582.i
  %exitcond349.not = icmp eq i64 %count.7.1.i, %.1111.i
  br i1 %exitcond349.not, label %B1616.i, label %B1540.if.i

B1616.i:                                          ; preds = %B1614.i, %B1540.i.preheader
  %.1238.i = sub i64 %last.2.1.i231, %first.2.1.i232
  %.1281.i327.not = icmp slt i64 %.1238.i, 1
  br i1 %.1281.i327.not, label %B402.i.loopexit, label %B1648.if.i

B1688.i:                                          ; preds = %B1648.if.i
  %.28.i = load ptr, ptr %.26.i, align 8, !invariant.load !0, !noalias !19
  %.44.i = load ptr, ptr %.42.i, align 8, !invariant.load !0, !noalias !19
  %.53.i61 = sext i32 %.1334.i to i64
  %.60.i63 = sext i32 %.1327.i to i64
  %.89.i = load ptr, ptr %.87.i, align 8, !invariant.load !0, !noalias !19
  %.95.i = getelementptr inbounds i8, ptr %.89.i, i64 %.60.i63
  %.96.i64 = load i8, ptr %.95.i, align 1, !noalias !19
  %.97.not.i = icmp eq i8 %.96.i64, 0
  br i1 %.97.not.i, label %B96.i, label %B116.i65

B96.i:                                            ; preds = %B1688.i
  store i8 1, ptr %.95.i, align 1, !noalias !19
  br label %B116.i65

B116.i65:                                         ; preds = %B96.i, %B1688.i
  %.121.i66 = getelementptr inbounds i32, ptr %.28.i, i64 %.60.i63
  %.122.i = load i32, ptr %.121.i66, align 4, !noalias !19
  %.131.i = getelementptr inbounds i32, ptr %.28.i, i64 %.53.i61
  %.132.i = load i32, ptr %.131.i, align 4, !noalias !19
  %.135.i = icmp eq i32 %.122.i, %.132.i
  %.138.i = icmp slt i32 %.122.i, 0
  %or.cond.i.not337 = or i1 %.138.i, %.135.i
  %brmerge = select i1 %or.cond.i.not337, i1 true, i1 %.586.i275.not
  br i1 %brmerge, label %B386.i, label %B208.if.i.lr.ph

B208.if.i.lr.ph:                                  ; preds = %B116.i65
  %.123.i67 = zext nneg i32 %.122.i to i64
  %.6.i91 = shl nuw nsw i64 %.123.i67, 32
  %.7.i92 = or disjoint i64 %.6.i91, 1
  %.7.i = add nuw nsw i64 %.123.i67, 1
  br label %B208.if.i

B264.i:                                           ; preds = %B208.if.i
  %.8.i93 = add nuw nsw i64 %.7.i92, %.279.i
  %.15.i107 = load i64, ptr %.13.i106, align 8, !invariant.load !0, !noalias !22
  %.19.i108 = load ptr, ptr %.59.i, align 8, !invariant.load !0, !noalias !22
  %.24.i163 = add nsw i64 %.15.i107, -1
  %.29.i164 = mul i64 %.8.i93, -7046029254386353131
  %.30.i165 = lshr i64 %.29.i164, 32
  %.32.i166 = and i64 %.24.i163, %.30.i165
  %.44.i167 = getelementptr inbounds nuw i64, ptr %.19.i108, i64 %.32.i166
  %.45.i168 = load i64, ptr %.44.i167, align 8, !noalias !25
  %.46.not.i169 = icmp eq i64 %.45.i168, 0
  %.64.not.i170 = icmp eq i64 %.45.i168, %.8.i93
  %or.cond.i171 = or i1 %.46.not.i169, %.64.not.i170
  br i1 %or.cond.i171, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit182, label %B172.i172

B172.i172:                                        ; preds = %B264.i, %B172.i172
  %slot.2.0.i173 = phi i64 [ %.74.i175, %B172.i172 ], [ %.32.i166, %B264.i ]
  %.70.i174 = add i64 %slot.2.0.i173, 1
  %.74.i175 = and i64 %.70.i174, %.24.i163
  %.85.i176 = getelementptr inbounds i64, ptr %.19.i108, i64 %.74.i175
  %.86.i177 = load i64, ptr %.85.i176, align 8, !noalias !25
  %.87.not.i178 = icmp eq i64 %.86.i177, 0
  %.104.not.i179 = icmp eq i64 %.86.i177, %.8.i93
  %or.cond43.i180 = or i1 %.87.not.i178, %.104.not.i179
  br i1 %or.cond43.i180, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit182, label %B172.i172

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit182: ; preds = %B172.i172, %B264.i
  %.69.i115 = phi i64 [ %.45.i168, %B264.i ], [ %.86.i177, %B172.i172 ]
  %slot.3.1.i181 = phi i64 [ %.32.i166, %B264.i ], [ %.74.i175, %B172.i172 ]
  %.70.not.i116 = icmp eq i64 %.69.i115, 0
  br i1 %.70.not.i116, label %B324.i, label %B384.i

B324.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit182
  %.68.i114 = getelementptr inbounds i64, ptr %.19.i108, i64 %slot.3.1.i181
  store i64 %.8.i93, ptr %.68.i114, align 8, !noalias !22
  %.109.i120 = load ptr, ptr %.107.i119, align 8, !invariant.load !0, !noalias !22
  %.128.i124 = load i64, ptr %.269.i, align 8, !noalias !22
  %.132.i125 = getelementptr inbounds i64, ptr %.109.i120, i64 %.128.i124
  store i64 %.8.i93, ptr %.132.i125, align 8, !noalias !22
  %.151.i126 = load i64, ptr %.263.i, align 8, !noalias !22
  %.152.i127 = add nsw i64 %.151.i126, 1
  store i64 %.152.i127, ptr %.263.i, align 8, !noalias !22
  %.174.i128 = load i64, ptr %.269.i, align 8, !noalias !22
  %.175.i129 = add nsw i64 %.174.i128, 1
  store i64 %.175.i129, ptr %.269.i, align 8, !noalias !22
  %.6.i = shl nuw nsw i64 %.279.i, 32
  %.8.i = or disjoint i64 %.7.i, %.6.i
  %.29.i184 = mul i64 %.8.i, -7046029254386353131
  %.30.i185 = lshr i64 %.29.i184, 32
  %.32.i186 = and i64 %.24.i163, %.30.i185
  %.44.i187 = getelementptr inbounds nuw i64, ptr %.19.i108, i64 %.32.i186
  %.45.i188 = load i64, ptr %.44.i187, align 8, !noalias !28
  %.46.not.i189 = icmp eq i64 %.45.i188, 0
  %.64.not.i190 = icmp eq i64 %.45.i188, %.8.i
  %or.cond.i191 = or i1 %.46.not.i189, %.64.not.i190
  br i1 %or.cond.i191, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit202, label %B172.i192

B172.i192:                                        ; preds = %B324.i, %B172.i192
  %slot.2.0.i193 = phi i64 [ %.74.i195, %B172.i192 ], [ %.32.i186, %B324.i ]
  %.70.i194 = add i64 %slot.2.0.i193, 1
  %.74.i195 = and i64 %.70.i194, %.24.i163
  %.85.i196 = getelementptr inbounds i64, ptr %.19.i108, i64 %.74.i195
  %.86.i197 = load i64, ptr %.85.i196, align 8, !noalias !28
  %.87.not.i198 = icmp eq i64 %.86.i197, 0
  %.104.not.i199 = icmp eq i64 %.86.i197, %.8.i
  %or.cond43.i200 = or i1 %.87.not.i198, %.104.not.i199
  br i1 %or.cond43.i200, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit202, label %B172.i192

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit202: ; preds = %B172.i192, %B324.i
  %.69.i = phi i64 [ %.45.i188, %B324.i ], [ %.86.i197, %B172.i192 ]
  %slot.3.1.i201 = phi i64 [ %.32.i186, %B324.i ], [ %.74.i195, %B172.i192 ]
  %.70.not.i = icmp eq i64 %.69.i, 0
  br i1 %.70.not.i, label %B76.i, label %B384.i

B76.i:                                            ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit202
  %.68.i98 = getelementptr inbounds i64, ptr %.19.i108, i64 %slot.3.1.i201
  store i64 %.8.i, ptr %.68.i98, align 8, !noalias !33
  %.128.i = load i64, ptr %.269.i, align 8, !noalias !33
  %.132.i102 = getelementptr inbounds i64, ptr %.109.i120, i64 %.128.i
  store i64 %.8.i, ptr %.132.i102, align 8, !noalias !33
  %.151.i = load i64, ptr %.263.i, align 8, !noalias !33
  %.152.i = add nsw i64 %.151.i, 1
  store i64 %.152.i, ptr %.263.i, align 8, !noalias !33
  %.174.i = load i64, ptr %.269.i, align 8, !noalias !33
  %.175.i = add nsw i64 %.174.i, 1
  store i64 %.175.i, ptr %.269.i, align 8, !noalias !33
  br label %B384.i

B384.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit182, %B76.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit202, %B208.if.i
  %exitcond350.not = icmp eq i64 %.76.i, %.239.i85
  br i1 %exitcond350.not, label %B386.i, label %B208.if.i

B386.i:                                           ; preds = %B384.i, %B116.i65
  br i1 %.532.i68324.not, label %B1728.i, label %B438.if.i.lr.ph

B438.if.i.lr.ph:                                  ; preds = %B386.i
  %.581.i = mul nsw i64 %.100.i, %.60.i63
  %.584.i = getelementptr inbounds i64, ptr %.44.i, i64 %.581.i
  %.595.i71 = mul nsw i64 %.100.i, %.53.i61
  %.598.i72 = getelementptr inbounds i64, ptr %.44.i, i64 %.595.i71
  br label %B438.if.i

B486.i:                                           ; preds = %B438.if.i
  %11 = mul i64 %.476.i.0325, -7046029254386353131
  %.605.i = add i64 %11, -7046029254386353131
  %invariant.gep314 = getelementptr i64, ptr %.44.i, i64 %.476.i.0325
  br i1 %.586.i275.not, label %B632.i, label %B588.if.i

B632.i:                                           ; preds = %B588.if.i, %B486.i
  %total.2.1.i.lcssa = phi i64 [ %.605.i, %B486.i ], [ %.751.i, %B588.if.i ]
  %spec.select.i = tail call i64 @llvm.umax.i64(i64 %total.2.1.i.lcssa, i64 1)
  %.15.i135 = load i64, ptr %.13.i134, align 8, !invariant.load !0, !noalias !34
  %.19.i136 = load ptr, ptr %.80.i, align 8, !invariant.load !0, !noalias !34
  %.24.i159 = add nsw i64 %.15.i135, -1
  %.29.i = mul i64 %spec.select.i, -7046029254386353131
  %.30.i = lshr i64 %.29.i, 32
  %.32.i = and i64 %.24.i159, %.30.i
  %.44.i160 = getelementptr inbounds nuw i64, ptr %.19.i136, i64 %.32.i
  %.45.i = load i64, ptr %.44.i160, align 8, !noalias !37
  %.46.not.i = icmp eq i64 %.45.i, 0
  %.64.not.i = icmp eq i64 %.45.i, %spec.select.i
  %or.cond.i161 = or i1 %.46.not.i, %.64.not.i
  br i1 %or.cond.i161, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

B172.i:                                           ; preds = %B632.i, %B172.i
  %slot.2.0.i = phi i64 [ %.74.i162, %B172.i ], [ %.32.i, %B632.i ]
  %.70.i = add i64 %slot.2.0.i, 1
  %.74.i162 = and i64 %.70.i, %.24.i159
  %.85.i = getelementptr inbounds i64, ptr %.19.i136, i64 %.74.i162
  %.86.i = load i64, ptr %.85.i, align 8, !noalias !37
  %.87.not.i = icmp eq i64 %.86.i, 0
  %.104.not.i = icmp eq i64 %.86.i, %spec.select.i
  %or.cond43.i = or i1 %.87.not.i, %.104.not.i
  br i1 %or.cond43.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B172.i, %B632.i
  %.69.i143 = phi i64 [ %.45.i, %B632.i ], [ %.86.i, %B172.i ]
  %slot.3.1.i = phi i64 [ %.32.i, %B632.i ], [ %.74.i162, %B172.i ]
  %.70.not.i144 = icmp eq i64 %.69.i143, 0
  br i1 %.70.not.i144, label %B678.i, label %B826.i

B678.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.68.i142 = getelementptr inbounds i64, ptr %.19.i136, i64 %slot.3.1.i
  store i64 %spec.select.i, ptr %.68.i142, align 8, !noalias !34
  %.109.i148 = load ptr, ptr %.107.i147, align 8, !invariant.load !0, !noalias !34
  %.128.i152 = load i64, ptr %.288.i, align 8, !noalias !34
  %.132.i153 = getelementptr inbounds i64, ptr %.109.i148, i64 %.128.i152
  store i64 %spec.select.i, ptr %.132.i153, align 8, !noalias !34
  %.151.i154 = load i64, ptr %.282.i, align 8, !noalias !34
  %.152.i155 = add nsw i64 %.151.i154, 1
  store i64 %.152.i155, ptr %.282.i, align 8, !noalias !34
  %.174.i156 = load i64, ptr %.288.i, align 8, !noalias !34
  %.175.i157 = add nsw i64 %.174.i156, 1
  store i64 %.175.i157, ptr %.288.i, align 8, !noalias !34
  %.829.i = load i64, ptr %.827.i, align 8, !invariant.load !0, !noalias !19
  %.833.i = load ptr, ptr %.831.i, align 8, !invariant.load !0, !noalias !19
  %.855.i = mul nsw i64 %.829.i, %.174.i156
  %.858.i = getelementptr inbounds i32, ptr %.833.i, i64 %.855.i
  %.869.i = trunc i64 %.476.i.0325 to i32
  store i32 %.869.i, ptr %.858.i, align 4, !noalias !19
  br i1 %.586.i275.not, label %B826.i, label %B792.if.i

B826.i:                                           ; preds = %B792.if.i, %B678.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %B438.if.i
  %exitcond356.not = icmp eq i64 %.100.i, %.545.i
  br i1 %exitcond356.not, label %B1728.i, label %B438.if.i

B208.if.i:                                        ; preds = %B208.if.i.lr.ph, %B384.i
  %.168.i.0313 = phi i64 [ 0, %B208.if.i.lr.ph ], [ %.239.i85, %B384.i ]
  %.239.i85 = add nuw nsw i64 %.168.i.0313, 1
  %.271.i86 = getelementptr inbounds nuw i32, ptr %.459.i, i64 %.168.i.0313
  %.272.i87 = load i32, ptr %.271.i86, align 4, !noalias !19
  %.273.i = sext i32 %.272.i87 to i64
  %.277.i = getelementptr inbounds i32, ptr %.28.i, i64 %.273.i
  %.278.i = load i32, ptr %.277.i, align 4, !noalias !19
  %.279.i = sext i32 %.278.i to i64
  %.284.i = icmp slt i32 %.278.i, 0
  %.288.not.i = icmp eq i64 %.168.i.0313, %.1225.i.0328
  %or.cond242.i = or i1 %.284.i, %.288.not.i
  br i1 %or.cond242.i, label %B384.i, label %B264.i

B438.if.i:                                        ; preds = %B438.if.i.lr.ph, %B826.i
  %.476.i.0325 = phi i64 [ 0, %B438.if.i.lr.ph ], [ %.545.i, %B826.i ]
  %.545.i = add nuw nsw i64 %.476.i.0325, 1
  %.585.i69 = getelementptr inbounds nuw i64, ptr %.584.i, i64 %.476.i.0325
  %.586.i70 = load i64, ptr %.585.i69, align 8, !noalias !19
  %.599.i73 = getelementptr inbounds nuw i64, ptr %.598.i72, i64 %.476.i.0325
  %.600.i74 = load i64, ptr %.599.i73, align 8, !noalias !19
  %.601.not.i = icmp eq i64 %.586.i70, %.600.i74
  br i1 %.601.not.i, label %B826.i, label %B486.i

B588.if.i:                                        ; preds = %B486.i, %B588.if.i
  %total.2.1.i319 = phi i64 [ %.751.i, %B588.if.i ], [ %.605.i, %B486.i ]
  %.637.i.0317 = phi i64 [ %.706.i, %B588.if.i ], [ 0, %B486.i ]
  %.706.i = add nuw nsw i64 %.637.i.0317, 1
  %.734.i80 = getelementptr inbounds nuw i32, ptr %.459.i, i64 %.637.i.0317
  %.735.i = load i32, ptr %.734.i80, align 4, !noalias !19
  %.736.i81 = sext i32 %.735.i to i64
  %.744.i = mul nsw i64 %.100.i, %.736.i81
  %gep315 = getelementptr i64, ptr %invariant.gep314, i64 %.744.i
  %.749.i82 = load i64, ptr %gep315, align 8, !noalias !19
  %.751.i = add i64 %.749.i82, %total.2.1.i319
  %exitcond351.not = icmp eq i64 %.76.i, %.706.i
  br i1 %exitcond351.not, label %B632.i, label %B588.if.i

B792.if.i:                                        ; preds = %B678.i, %B792.if.i
  %.904.i.0322 = phi i64 [ %.973.i78, %B792.if.i ], [ 0, %B678.i ]
  %.973.i78 = add nuw nsw i64 %.904.i.0322, 1
  %.1001.i = getelementptr inbounds nuw i32, ptr %.459.i, i64 %.904.i.0322
  %.1002.i = load i32, ptr %.1001.i, align 4, !noalias !19
  %12 = getelementptr i32, ptr %.858.i, i64 %.904.i.0322
  %.1009.i = getelementptr i8, ptr %12, i64 4
  store i32 %.1002.i, ptr %.1009.i, align 4, !noalias !19
  %exitcond355.not = icmp eq i64 %.76.i, %.973.i78
  br i1 %exitcond355.not, label %B826.i, label %B792.if.i

B1728.i:                                          ; preds = %B826.i, %B386.i, %B1648.if.i
  %.1281.i = icmp sgt i64 %.1228.i.0329, 1
  br i1 %.1281.i, label %B1648.if.i, label %B402.i.loopexit

B830.if.i:                                        ; preds = %B504.i, %B830.if.i
  %.530.i.0276 = phi i64 [ %.599.i, %B830.if.i ], [ 0, %B504.i ]
  %.599.i = add nuw nsw i64 %.530.i.0276, 1
  %.627.i = getelementptr inbounds nuw i32, ptr %.447.i, i64 %.530.i.0276
  %.628.i = load i32, ptr %.627.i, align 4, !noalias !1
  %.634.i = getelementptr inbounds nuw i32, ptr %.459.i, i64 %.530.i.0276
  store i32 %.628.i, ptr %.634.i, align 4, !noalias !1
  %exitcond.not = icmp eq i64 %.76.i, %.599.i
  br i1 %exitcond.not, label %B858.i, label %B830.if.i

B1540.if.i:                                       ; preds = %B1540.if.i.lr.ph, %B1614.i
  %.1042.i.0309 = phi i64 [ 0, %B1540.if.i.lr.ph ], [ %.1111.i, %B1614.i ]
  %.1111.i = add nuw nsw i64 %.1042.i.0309, 1
  %.1155.i = getelementptr inbounds nuw i32, ptr %.34480.i, i64 %.1042.i.0309
  %.1156.i = load i32, ptr %.1155.i, align 4, !noalias !1
  %.1157.i = sext i32 %.1156.i to i64
  %.1159.i = getelementptr inbounds i8, ptr %.1147.i, i64 %.1157.i
  %.1160.i = load i8, ptr %.1159.i, align 1, !noalias !1
  %.1161.not.i = icmp eq i8 %.1160.i, 0
  br i1 %.1161.not.i, label %B1582.i, label %B1614.i

B1648.if.i:                                       ; preds = %B1616.i, %B1728.i
  %.1228.i.0329 = phi i64 [ %.1290.i, %B1728.i ], [ %.1238.i, %B1616.i ]
  %.1225.i.0328 = phi i64 [ %.1294.i, %B1728.i ], [ %first.2.1.i232, %B1616.i ]
  %.1290.i = add nsw i64 %.1228.i.0329, -1
  %.1294.i = add i64 %.1225.i.0328, 1
  %.1326.i = getelementptr inbounds i32, ptr %.459.i, i64 %.1225.i.0328
  %.1327.i = load i32, ptr %.1326.i, align 4, !noalias !1
  %.1333.i = getelementptr inbounds i32, ptr %.447.i, i64 %.1225.i.0328
  %.1334.i = load i32, ptr %.1333.i, align 4, !noalias !1
  %.1336.not.i = icmp eq i32 %.1327.i, %.1334.i
  br i1 %.1336.not.i, label %B1728.i, label %B1688.i

_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5.exit: ; preds = %B452.i, %B406.i, %B402.i.loopexit, %entry
  %storemerge483.i = phi i64 [ %.26, %entry ], [ %.26, %B402.i.loopexit ], [ %.157.i.0331, %B406.i ], [ %.157.i.0331, %B452.i ]
  call void @llvm.lifetime.end.p0(ptr nonnull %.34480.i)
  store i64 %storemerge483.i, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @build-bbcb477bc3cd5b0c(i64 %.1) local_unnamed_addr #1 {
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
  %.533 = getelementptr i8, ptr %.524, i64 8
  %.535 = load i64, ptr %.533, align 4, !invariant.load !0
  %.537 = getelementptr i8, ptr %.4, i64 256
  %.539 = load i64, ptr %.537, align 4, !invariant.load !0
  %.540 = inttoptr i64 %.539 to ptr
  %.541 = getelementptr i8, ptr %.540, i64 16
  %.543 = load i64, ptr %.541, align 4, !invariant.load !0
  %.545 = getelementptr i8, ptr %.540, i64 32
  %.547 = load i64, ptr %.545, align 4, !invariant.load !0
  %.548 = inttoptr i64 %.547 to ptr
  %.551 = load i64, ptr %.548, align 4, !invariant.load !0
  %.553 = getelementptr i8, ptr %.4, i64 264
  %.555 = load i64, ptr %.553, align 4, !invariant.load !0
  %.556 = inttoptr i64 %.555 to ptr
  %.557 = getelementptr i8, ptr %.556, i64 16
  %.559 = load i64, ptr %.557, align 4, !invariant.load !0
  %.561 = getelementptr i8, ptr %.556, i64 32
  %.563 = load i64, ptr %.561, align 4, !invariant.load !0
  %.564 = inttoptr i64 %.563 to ptr
  %.567 = load i64, ptr %.564, align 4, !invariant.load !0
  %.569 = getelementptr i8, ptr %.4, i64 272
  %.571 = load i64, ptr %.569, align 4, !invariant.load !0
  %.572 = inttoptr i64 %.571 to ptr
  %.573 = getelementptr i8, ptr %.572, i64 16
  %.575 = load i64, ptr %.573, align 4, !invariant.load !0
  %.577 = getelementptr i8, ptr %.572, i64 32
  %.579 = load i64, ptr %.577, align 4, !invariant.load !0
  %.580 = inttoptr i64 %.579 to ptr
  %.583 = load i64, ptr %.580, align 4, !invariant.load !0
  %.585 = getelementptr i8, ptr %.4, i64 280
  %.587 = load i64, ptr %.585, align 4, !invariant.load !0
  %.588 = inttoptr i64 %.587 to ptr
  %.589 = getelementptr i8, ptr %.588, i64 16
  %.591 = load i64, ptr %.589, align 4, !invariant.load !0
  %.593 = getelementptr i8, ptr %.588, i64 32
  %.595 = load i64, ptr %.593, align 4, !invariant.load !0
  %.596 = inttoptr i64 %.595 to ptr
  %.599 = load i64, ptr %.596, align 4, !invariant.load !0
  %.601 = getelementptr i8, ptr %.4, i64 288
  %.603 = load i64, ptr %.601, align 4, !invariant.load !0
  %.604 = inttoptr i64 %.603 to ptr
  %.605 = getelementptr i8, ptr %.604, i64 16
  %.607 = load i64, ptr %.605, align 4, !invariant.load !0
  %.609 = getelementptr i8, ptr %.604, i64 32
  %.611 = load i64, ptr %.609, align 4, !invariant.load !0
  %.612 = inttoptr i64 %.611 to ptr
  %.615 = load i64, ptr %.612, align 4, !invariant.load !0
  %.617 = getelementptr i8, ptr %.4, i64 296
  %.619 = load i64, ptr %.617, align 4, !invariant.load !0
  %.620 = inttoptr i64 %.619 to ptr
  %.621 = getelementptr i8, ptr %.620, i64 16
  %.623 = load i64, ptr %.621, align 4, !invariant.load !0
  %.625 = getelementptr i8, ptr %.620, i64 32
  %.627 = load i64, ptr %.625, align 4, !invariant.load !0
  %.628 = inttoptr i64 %.627 to ptr
  %.631 = load i64, ptr %.628, align 4, !invariant.load !0
  %.637 = getelementptr i8, ptr %.628, i64 8
  %.639 = load i64, ptr %.637, align 4, !invariant.load !0
  %.641 = getelementptr i8, ptr %.4, i64 304
  %.643 = load i64, ptr %.641, align 4, !invariant.load !0
  %.644 = inttoptr i64 %.643 to ptr
  %.645 = getelementptr i8, ptr %.644, i64 16
  %.647 = load i64, ptr %.645, align 4, !invariant.load !0
  %.649 = getelementptr i8, ptr %.644, i64 32
  %.651 = load i64, ptr %.649, align 4, !invariant.load !0
  %.652 = inttoptr i64 %.651 to ptr
  %.655 = load i64, ptr %.652, align 4, !invariant.load !0
  %.657 = getelementptr i8, ptr %.4, i64 312
  %.659 = load i64, ptr %.657, align 4, !invariant.load !0
  %.660 = inttoptr i64 %.659 to ptr
  %.661 = getelementptr i8, ptr %.660, i64 16
  %.663 = load i64, ptr %.661, align 4, !invariant.load !0
  %.665 = getelementptr i8, ptr %.660, i64 32
  %.667 = load i64, ptr %.665, align 4, !invariant.load !0
  %.668 = inttoptr i64 %.667 to ptr
  %.671 = load i64, ptr %.668, align 4, !invariant.load !0
  %.673 = getelementptr i8, ptr %.4, i64 320
  %.675 = load i64, ptr %.673, align 4, !invariant.load !0
  %.677 = getelementptr i8, ptr %.4, i64 328
  %.679 = load i64, ptr %.677, align 4, !invariant.load !0
  %.680 = inttoptr i64 %.679 to ptr
  %.681 = getelementptr i8, ptr %.680, i64 16
  %.683 = load i64, ptr %.681, align 4, !invariant.load !0
  %.685 = getelementptr i8, ptr %.680, i64 32
  %.687 = load i64, ptr %.685, align 4, !invariant.load !0
  %.688 = inttoptr i64 %.687 to ptr
  %.691 = load i64, ptr %.688, align 4, !invariant.load !0
  %.693 = getelementptr i8, ptr %.4, i64 336
  %.695 = load i64, ptr %.693, align 4, !invariant.load !0
  %.696 = inttoptr i64 %.695 to ptr
  %.697 = getelementptr i8, ptr %.696, i64 16
  %.699 = load i64, ptr %.697, align 4, !invariant.load !0
  %.701 = getelementptr i8, ptr %.696, i64 32
  %.703 = load i64, ptr %.701, align 4, !invariant.load !0
  %.704 = inttoptr i64 %.703 to ptr
  %.707 = load i64, ptr %.704, align 4, !invariant.load !0
  %.709 = getelementptr i8, ptr %.4, i64 344
  %.711 = load i64, ptr %.709, align 4, !invariant.load !0
  %.712 = inttoptr i64 %.711 to ptr
  %.713 = getelementptr i8, ptr %.712, i64 16
  %.715 = load i64, ptr %.713, align 4, !invariant.load !0
  %.717 = getelementptr i8, ptr %.712, i64 32
  %.719 = load i64, ptr %.717, align 4, !invariant.load !0
  %.720 = inttoptr i64 %.719 to ptr
  %.723 = load i64, ptr %.720, align 4, !invariant.load !0
  %.729 = getelementptr i8, ptr %.720, i64 8
  %.731 = load i64, ptr %.729, align 4, !invariant.load !0
  %.733 = getelementptr i8, ptr %.4, i64 352
  %.735 = load i64, ptr %.733, align 4, !invariant.load !0
  %.736 = inttoptr i64 %.735 to ptr
  %.737 = getelementptr i8, ptr %.736, i64 16
  %.739 = load i64, ptr %.737, align 4, !invariant.load !0
  %.741 = getelementptr i8, ptr %.736, i64 32
  %.743 = load i64, ptr %.741, align 4, !invariant.load !0
  %.744 = inttoptr i64 %.743 to ptr
  %.747 = load i64, ptr %.744, align 4, !invariant.load !0
  %.749 = getelementptr i8, ptr %.4, i64 360
  %.751 = load i64, ptr %.749, align 4, !invariant.load !0
  %.752 = inttoptr i64 %.751 to ptr
  %.753 = getelementptr i8, ptr %.752, i64 16
  %.755 = load i64, ptr %.753, align 4, !invariant.load !0
  %.757 = getelementptr i8, ptr %.752, i64 32
  %.759 = load i64, ptr %.757, align 4, !invariant.load !0
  %.760 = inttoptr i64 %.759 to ptr
  %.763 = load i64, ptr %.760, align 4, !invariant.load !0
  %.765 = getelementptr i8, ptr %.4, i64 368
  %.767 = load i64, ptr %.765, align 4, !invariant.load !0
  %.768 = inttoptr i64 %.767 to ptr
  %.769 = getelementptr i8, ptr %.768, i64 16
  %.771 = load i64, ptr %.769, align 4, !invariant.load !0
  %.773 = getelementptr i8, ptr %.768, i64 32
  %.775 = load i64, ptr %.773, align 4, !invariant.load !0
  %.776 = inttoptr i64 %.775 to ptr
  %.779 = load i64, ptr %.776, align 4, !invariant.load !0
  %.781 = getelementptr i8, ptr %.4, i64 376
  %.783 = load i64, ptr %.781, align 4, !invariant.load !0
  %.784 = inttoptr i64 %.783 to ptr
  %.785 = getelementptr i8, ptr %.784, i64 16
  %.787 = load i64, ptr %.785, align 4, !invariant.load !0
  %.789 = getelementptr i8, ptr %.784, i64 32
  %.791 = load i64, ptr %.789, align 4, !invariant.load !0
  %.792 = inttoptr i64 %.791 to ptr
  %.795 = load i64, ptr %.792, align 4, !invariant.load !0
  %.801 = getelementptr i8, ptr %.792, i64 8
  %.803 = load i64, ptr %.801, align 4, !invariant.load !0
  %.805 = getelementptr i8, ptr %.4, i64 384
  %.807 = load i64, ptr %.805, align 4, !invariant.load !0
  %.808 = inttoptr i64 %.807 to ptr
  %.809 = getelementptr i8, ptr %.808, i64 16
  %.811 = load i64, ptr %.809, align 4, !invariant.load !0
  %.813 = getelementptr i8, ptr %.808, i64 32
  %.815 = load i64, ptr %.813, align 4, !invariant.load !0
  %.816 = inttoptr i64 %.815 to ptr
  %.819 = load i64, ptr %.816, align 4, !invariant.load !0
  %.926 = alloca [106 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.926, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.926, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.926, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.926, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.926, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.926, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.926, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.926, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.926, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.926, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.926, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.926, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.926, i64 104
  %.fca.14.gep = getelementptr inbounds nuw i8, ptr %.926, i64 112
  %.fca.15.gep = getelementptr inbounds nuw i8, ptr %.926, i64 120
  %.fca.16.gep = getelementptr inbounds nuw i8, ptr %.926, i64 128
  %.fca.17.gep = getelementptr inbounds nuw i8, ptr %.926, i64 136
  %.fca.18.gep = getelementptr inbounds nuw i8, ptr %.926, i64 144
  %.fca.19.gep = getelementptr inbounds nuw i8, ptr %.926, i64 152
  %.fca.20.gep = getelementptr inbounds nuw i8, ptr %.926, i64 160
  %.fca.21.gep = getelementptr inbounds nuw i8, ptr %.926, i64 168
  %.fca.22.gep = getelementptr inbounds nuw i8, ptr %.926, i64 176
  %.fca.23.gep = getelementptr inbounds nuw i8, ptr %.926, i64 184
  %.fca.24.gep = getelementptr inbounds nuw i8, ptr %.926, i64 192
  %.fca.25.gep = getelementptr inbounds nuw i8, ptr %.926, i64 200
  %.fca.26.gep = getelementptr inbounds nuw i8, ptr %.926, i64 208
  %.fca.27.gep = getelementptr inbounds nuw i8, ptr %.926, i64 216
  %.fca.28.gep = getelementptr inbounds nuw i8, ptr %.926, i64 224
  %.fca.29.gep = getelementptr inbounds nuw i8, ptr %.926, i64 232
  %.fca.30.gep = getelementptr inbounds nuw i8, ptr %.926, i64 240
  %.fca.31.gep = getelementptr inbounds nuw i8, ptr %.926, i64 248
  %.fca.32.gep = getelementptr inbounds nuw i8, ptr %.926, i64 256
  %.fca.33.gep = getelementptr inbounds nuw i8, ptr %.926, i64 264
  %.fca.34.gep = getelementptr inbounds nuw i8, ptr %.926, i64 272
  %.fca.35.gep = getelementptr inbounds nuw i8, ptr %.926, i64 280
  %.fca.36.gep = getelementptr inbounds nuw i8, ptr %.926, i64 288
  %.fca.37.gep = getelementptr inbounds nuw i8, ptr %.926, i64 296
  %.fca.38.gep = getelementptr inbounds nuw i8, ptr %.926, i64 304
  %.fca.39.gep = getelementptr inbounds nuw i8, ptr %.926, i64 312
  %.fca.40.gep = getelementptr inbounds nuw i8, ptr %.926, i64 320
  %.fca.41.gep = getelementptr inbounds nuw i8, ptr %.926, i64 328
  %.fca.42.gep = getelementptr inbounds nuw i8, ptr %.926, i64 336
  %.fca.43.gep = getelementptr inbounds nuw i8, ptr %.926, i64 344
  %.fca.44.gep = getelementptr inbounds nuw i8, ptr %.926, i64 352
  %.fca.45.gep = getelementptr inbounds nuw i8, ptr %.926, i64 360
  %.fca.46.gep = getelementptr inbounds nuw i8, ptr %.926, i64 368
  %.fca.47.gep = getelementptr inbounds nuw i8, ptr %.926, i64 376
  %.fca.48.gep = getelementptr inbounds nuw i8, ptr %.926, i64 384
  %.fca.49.gep = getelementptr inbounds nuw i8, ptr %.926, i64 392
  %.fca.50.gep = getelementptr inbounds nuw i8, ptr %.926, i64 400
  %.fca.51.gep = getelementptr inbounds nuw i8, ptr %.926, i64 408
  %.fca.52.gep = getelementptr inbounds nuw i8, ptr %.926, i64 416
  %.fca.53.gep = getelementptr inbounds nuw i8, ptr %.926, i64 424
  %.fca.54.gep = getelementptr inbounds nuw i8, ptr %.926, i64 432
  %.fca.55.gep = getelementptr inbounds nuw i8, ptr %.926, i64 440
  %.fca.56.gep = getelementptr inbounds nuw i8, ptr %.926, i64 448
  %.fca.57.gep = getelementptr inbounds nuw i8, ptr %.926, i64 456
  %.fca.58.gep = getelementptr inbounds nuw i8, ptr %.926, i64 464
  %.fca.59.gep = getelementptr inbounds nuw i8, ptr %.926, i64 472
  %.fca.60.gep = getelementptr inbounds nuw i8, ptr %.926, i64 480
  %.fca.61.gep = getelementptr inbounds nuw i8, ptr %.926, i64 488
  %.fca.62.gep = getelementptr inbounds nuw i8, ptr %.926, i64 496
  %.fca.63.gep = getelementptr inbounds nuw i8, ptr %.926, i64 504
  %.fca.64.gep = getelementptr inbounds nuw i8, ptr %.926, i64 512
  %.fca.65.gep = getelementptr inbounds nuw i8, ptr %.926, i64 520
  %.fca.66.gep = getelementptr inbounds nuw i8, ptr %.926, i64 528
  %.fca.67.gep = getelementptr inbounds nuw i8, ptr %.926, i64 536
  %.fca.68.gep = getelementptr inbounds nuw i8, ptr %.926, i64 544
  %.fca.69.gep = getelementptr inbounds nuw i8, ptr %.926, i64 552
  %.fca.70.gep = getelementptr inbounds nuw i8, ptr %.926, i64 560
  %.fca.71.gep = getelementptr inbounds nuw i8, ptr %.926, i64 568
  %.fca.72.gep = getelementptr inbounds nuw i8, ptr %.926, i64 576
  %.fca.73.gep = getelementptr inbounds nuw i8, ptr %.926, i64 584
  %.fca.74.gep = getelementptr inbounds nuw i8, ptr %.926, i64 592
  %.fca.75.gep = getelementptr inbounds nuw i8, ptr %.926, i64 600
  %.fca.76.gep = getelementptr inbounds nuw i8, ptr %.926, i64 608
  %.fca.77.gep = getelementptr inbounds nuw i8, ptr %.926, i64 616
  %.fca.78.gep = getelementptr inbounds nuw i8, ptr %.926, i64 624
  %.fca.79.gep = getelementptr inbounds nuw i8, ptr %.926, i64 632
  %.fca.80.gep = getelementptr inbounds nuw i8, ptr %.926, i64 640
  %.fca.81.gep = getelementptr inbounds nuw i8, ptr %.926, i64 648
  %.fca.82.gep = getelementptr inbounds nuw i8, ptr %.926, i64 656
  %.fca.83.gep = getelementptr inbounds nuw i8, ptr %.926, i64 664
  %.fca.84.gep = getelementptr inbounds nuw i8, ptr %.926, i64 672
  %.fca.85.gep = getelementptr inbounds nuw i8, ptr %.926, i64 680
  %.fca.86.gep = getelementptr inbounds nuw i8, ptr %.926, i64 688
  %.fca.87.gep = getelementptr inbounds nuw i8, ptr %.926, i64 696
  %.fca.88.gep = getelementptr inbounds nuw i8, ptr %.926, i64 704
  %.fca.89.gep = getelementptr inbounds nuw i8, ptr %.926, i64 712
  %.fca.90.gep = getelementptr inbounds nuw i8, ptr %.926, i64 720
  %.fca.91.gep = getelementptr inbounds nuw i8, ptr %.926, i64 728
  %.fca.92.gep = getelementptr inbounds nuw i8, ptr %.926, i64 736
  %.fca.93.gep = getelementptr inbounds nuw i8, ptr %.926, i64 744
  %.fca.94.gep = getelementptr inbounds nuw i8, ptr %.926, i64 752
  %.fca.95.gep = getelementptr inbounds nuw i8, ptr %.926, i64 760
  %.fca.96.gep = getelementptr inbounds nuw i8, ptr %.926, i64 768
  %.fca.97.gep = getelementptr inbounds nuw i8, ptr %.926, i64 776
  %.fca.98.gep = getelementptr inbounds nuw i8, ptr %.926, i64 784
  %.fca.99.gep = getelementptr inbounds nuw i8, ptr %.926, i64 792
  %.fca.100.gep = getelementptr inbounds nuw i8, ptr %.926, i64 800
  %.fca.101.gep = getelementptr inbounds nuw i8, ptr %.926, i64 808
  %.fca.102.gep = getelementptr inbounds nuw i8, ptr %.926, i64 816
  %.fca.103.gep = getelementptr inbounds nuw i8, ptr %.926, i64 824
  %.fca.104.gep = getelementptr inbounds nuw i8, ptr %.926, i64 832
  %.fca.105.gep = getelementptr inbounds nuw i8, ptr %.926, i64 840
  %0 = getelementptr inbounds nuw i8, ptr %.926, i64 712
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(136) %0, i8 0, i64 136, i1 false)
  store i64 %.11, ptr %.926, align 8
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
  store i64 %.607, ptr %.fca.78.gep, align 8
  store i64 %.615, ptr %.fca.79.gep, align 8
  store i64 %.623, ptr %.fca.80.gep, align 8
  store i64 %.631, ptr %.fca.81.gep, align 8
  store i64 %.639, ptr %.fca.82.gep, align 8
  store i64 %.647, ptr %.fca.83.gep, align 8
  store i64 %.655, ptr %.fca.84.gep, align 8
  store i64 %.663, ptr %.fca.85.gep, align 8
  store i64 %.671, ptr %.fca.86.gep, align 8
  store i64 %.675, ptr %.fca.87.gep, align 8
  store i64 %.683, ptr %.fca.88.gep, align 8
  store i64 %.691, ptr %.fca.89.gep, align 8
  store i64 %.699, ptr %.fca.90.gep, align 8
  store i64 %.707, ptr %.fca.91.gep, align 8
  store i64 %.715, ptr %.fca.92.gep, align 8
  store i64 %.723, ptr %.fca.93.gep, align 8
  store i64 %.731, ptr %.fca.94.gep, align 8
  store i64 %.739, ptr %.fca.95.gep, align 8
  store i64 %.747, ptr %.fca.96.gep, align 8
  store i64 %.755, ptr %.fca.97.gep, align 8
  store i64 %.763, ptr %.fca.98.gep, align 8
  store i64 %.771, ptr %.fca.99.gep, align 8
  store i64 %.779, ptr %.fca.100.gep, align 8
  store i64 %.787, ptr %.fca.101.gep, align 8
  store i64 %.795, ptr %.fca.102.gep, align 8
  store i64 %.803, ptr %.fca.103.gep, align 8
  store i64 %.811, ptr %.fca.104.gep, align 8
  store i64 %.819, ptr %.fca.105.gep, align 8
  %.929 = alloca i64, align 8
  store i64 0, ptr %.929, align 8
  %.935 = ptrtoint ptr %.926 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v39B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.929, i64 %.935)
  %.937 = load i64, ptr %.929, align 8
  ret i64 %.937
}

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.start.p0(ptr captures(none)) #2

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.end.p0(ptr captures(none)) #2

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smax.i64(i64, i64) #3

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.umax.i64(i64, i64) #3

; Function Attrs: nocallback nofree nounwind willreturn memory(argmem: readwrite)
declare void @llvm.memcpy.p0.p0.i64(ptr noalias writeonly captures(none), ptr noalias readonly captures(none), i64, i1 immarg) #4

; Function Attrs: nocallback nofree nounwind willreturn memory(argmem: write)
declare void @llvm.memset.p0.i64(ptr writeonly captures(none), i8, i64, i1 immarg) #5

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #2 = { nocallback nofree nosync nounwind willreturn memory(argmem: readwrite) }
attributes #3 = { nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }
attributes #4 = { nocallback nofree nounwind willreturn memory(argmem: readwrite) }
attributes #5 = { nocallback nofree nounwind willreturn memory(argmem: write) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels5build5buildB3v40B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2926StepBuffer091fd82d06f1590d23Table_28int64_2c_201_2923Table_28int32_2c_202_2924Table_28uint32_2c_201_2924Table_28uint16_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29"}
!7 = !{!8, !5, !2}
!8 = distinct !{!8, !9, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx: %retptr"}
!9 = distinct !{!9, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx"}
!10 = !{!11, !8, !5, !2}
!11 = distinct !{!11, !12, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!12 = distinct !{!12, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!13 = !{!14, !2}
!14 = distinct !{!14, !15, !"_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x: %retptr"}
!15 = distinct !{!15, !"_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x"}
!16 = !{!17, !2}
!17 = distinct !{!17, !18, !"_ZN8seatrial7checker6search8compiled7kernels5steps5mergeB3v41B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xx23Table_28int32_2c_201_29x23Table_28int32_2c_201_29x23Table_28int32_2c_202_29x: %retptr"}
!18 = distinct !{!18, !"_ZN8seatrial7checker6search8compiled7kernels5steps5mergeB3v41B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xx23Table_28int32_2c_201_29x23Table_28int32_2c_201_29x23Table_28int32_2c_202_29x"}
!19 = !{!20, !2}
!20 = distinct !{!20, !21, !"_ZN8seatrial7checker6search8compiled7kernels5build13_queue_checksB3v42B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5: %retptr"}
!21 = distinct !{!21, !"_ZN8seatrial7checker6search8compiled7kernels5build13_queue_checksB3v42B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x28KeySetArraysa6909465e50894e528KeySetArraysa6909465e50894e5"}
!22 = !{!23, !20, !2}
!23 = distinct !{!23, !24, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y: %retptr"}
!24 = distinct !{!24, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y"}
!25 = !{!26, !23, !20, !2}
!26 = distinct !{!26, !27, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!27 = distinct !{!27, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!28 = !{!29, !31, !20, !2}
!29 = distinct !{!29, !30, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!30 = distinct !{!30, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!31 = distinct !{!31, !32, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y: %retptr"}
!32 = distinct !{!32, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y"}
!33 = !{!31, !20, !2}
!34 = !{!35, !20, !2}
!35 = distinct !{!35, !36, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y: %retptr"}
!36 = distinct !{!36, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y"}
!37 = !{!38, !35, !20, !2}
!38 = distinct !{!38, !39, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!39 = distinct !{!39, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
