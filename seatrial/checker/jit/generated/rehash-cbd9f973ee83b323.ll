; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v48B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing9home_slotB2v5B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v48B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.6 = inttoptr i64 %arg.words to ptr
  %.11 = getelementptr i8, ptr %.6, i64 16
  %.13 = load i64, ptr %.11, align 8, !invariant.load !0
  %.17 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.26 = getelementptr i8, ptr %.6, i64 40
  %.28 = load i64, ptr %.26, align 8, !invariant.load !0
  %.30 = getelementptr i8, ptr %.6, i64 24
  %.32 = load ptr, ptr %.30, align 8, !invariant.load !0
  %.37 = getelementptr i8, ptr %.6, i64 48
  %.39 = load i64, ptr %.37, align 8, !invariant.load !0
  %.41 = getelementptr i8, ptr %.6, i64 56
  %.43 = load i64, ptr %.41, align 8, !invariant.load !0
  %.48.i = sub i64 %.43, %.39
  %.93.i17.not = icmp slt i64 %.48.i, 1
  br i1 %.93.i17.not, label %_ZN8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx.exit, label %B36.if.i.lr.ph

B36.if.i.lr.ph:                                   ; preds = %entry
  %0 = add nuw i64 %.28, 7
  %.219.i = lshr i64 %0, 3
  %.198.i.inv = icmp slt i64 %.28, 1
  %.240.i9.not25 = icmp eq i64 %.219.i, 0
  %.240.i9.not = select i1 %.198.i.inv, i1 true, i1 %.240.i9.not25
  br label %B36.if.i

B36.i.loopexit:                                   ; preds = %B208.i.loopexit
  %.93.i = icmp sgt i64 %.38.i.018, 1
  br i1 %.93.i, label %B36.if.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx.exit

B208.i.loopexit:                                  ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %B208.if.i
  %exitcond.not = icmp eq i64 %.380.i, 8
  br i1 %exitcond.not, label %B36.i.loopexit, label %B208.if.i

B36.if.i:                                         ; preds = %B36.if.i.lr.ph, %B36.i.loopexit
  %.35.i.019 = phi i64 [ %.39, %B36.if.i.lr.ph ], [ %.106.i, %B36.i.loopexit ]
  %.38.i.018 = phi i64 [ %.48.i, %B36.if.i.lr.ph ], [ %.102.i, %B36.i.loopexit ]
  %.102.i = add nsw i64 %.38.i.018, -1
  %.106.i = add i64 %.35.i.019, 1
  %.133.i = mul nsw i64 %.35.i.019, %.13
  %.136.i = getelementptr inbounds i64, ptr %.17, i64 %.133.i
  %.144.i = mul nsw i64 %.35.i.019, %.28
  %.147.i = getelementptr inbounds i64, ptr %.32, i64 %.144.i
  br i1 %.240.i9.not, label %B208.if.i.preheader, label %B142.if.i

B142.if.i:                                        ; preds = %B36.if.i, %B142.if.i
  %.187.i.011 = phi i64 [ %.249.i, %B142.if.i ], [ %.219.i, %B36.if.i ]
  %.184.i.010 = phi i64 [ %.253.i, %B142.if.i ], [ 0, %B36.if.i ]
  %.249.i = add nsw i64 %.187.i.011, -1
  %.253.i = add nuw i64 %.184.i.010, 8
  %.281.i = getelementptr inbounds i64, ptr %.147.i, i64 %.184.i.010
  store i64 0, ptr %.281.i, align 8, !noalias !1
  %.240.i = icmp sgt i64 %.187.i.011, 1
  br i1 %.240.i, label %B142.if.i, label %B208.if.i.preheader

B208.if.i.preheader:                              ; preds = %B142.if.i, %B36.if.i
  br label %B208.if.i

B208.if.i:                                        ; preds = %B208.if.i.preheader, %B208.i.loopexit
  %.311.i.015 = phi i64 [ %.380.i, %B208.i.loopexit ], [ 0, %B208.if.i.preheader ]
  %.380.i = add nuw nsw i64 %.311.i.015, 1
  %.443.i = sub i64 %.13, %.311.i.015
  %1 = add nuw i64 %.443.i, 7
  %.465.i = lshr i64 %1, 3
  %.444.i.inv = icmp slt i64 %.443.i, 1
  %.486.i12.not22 = icmp eq i64 %.465.i, 0
  %.486.i12.not = select i1 %.444.i.inv, i1 true, i1 %.486.i12.not22
  br i1 %.486.i12.not, label %B208.i.loopexit, label %B282.if.i

B282.if.i:                                        ; preds = %B208.if.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.433.i.014 = phi i64 [ %.495.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ], [ %.465.i, %B208.if.i ]
  %.430.i.013 = phi i64 [ %.499.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ], [ %.311.i.015, %B208.if.i ]
  %.495.i = add nsw i64 %.433.i.014, -1
  %.499.i = add nuw i64 %.430.i.013, 8
  %.527.i = getelementptr inbounds i64, ptr %.136.i, i64 %.430.i.013
  %.528.i = load i64, ptr %.527.i, align 8, !noalias !1
  %.6.i = and i64 %.528.i, 4294967295
  %.8.i = mul i64 %.6.i, %.28
  %.9.i = lshr i64 %.8.i, 32
  %.11.i = and i64 %.9.i, 4294967288
  %.54.i = insertelement <8 x i64> poison, i64 %.528.i, i64 0
  %.55.i = shufflevector <8 x i64> %.54.i, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %B42.i

B42.i:                                            ; preds = %B162.i, %B282.if.i
  %slot.2.0.i = phi i64 [ %.11.i, %B282.if.i ], [ %.98..i, %B162.i ]
  %.52.i = getelementptr inbounds i64, ptr %.147.i, i64 %slot.2.0.i
  %.56.i = load <8 x i64>, ptr %.52.i, align 8, !noalias !4
  %.57.i = icmp eq <8 x i64> %.56.i, %.55.i
  %.69.i = icmp eq <8 x i64> %.56.i, zeroinitializer
  %.724445.i = or <8 x i1> %.57.i, %.69.i
  %.7244.i = bitcast <8 x i1> %.724445.i to i8
  %.77.not.i = icmp eq i8 %.7244.i, 0
  br i1 %.77.not.i, label %B162.i, label %B126.i

B126.i:                                           ; preds = %B42.i
  %2 = tail call range(i8 0, 9) i8 @llvm.cttz.i8(i8 %.7244.i, i1 true)
  %.86.i = zext nneg i8 %2 to i64
  %.90.i = add nsw i64 %slot.2.0.i, %.86.i
  br label %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit

B162.i:                                           ; preds = %B42.i
  %.98.i = add nsw i64 %slot.2.0.i, 8
  %.101.i = icmp slt i64 %.98.i, %.28
  %.98..i = select i1 %.101.i, i64 %.98.i, i64 0
  %.124.i = icmp eq i64 %.98..i, %.11.i
  br i1 %.124.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B42.i

_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B162.i, %B126.i
  %storemerge.i2 = phi i64 [ %.90.i, %B126.i ], [ -1, %B162.i ]
  %.563.i = getelementptr inbounds i64, ptr %.147.i, i64 %storemerge.i2
  store i64 %.528.i, ptr %.563.i, align 8, !noalias !1
  %.486.i = icmp sgt i64 %.433.i.014, 1
  br i1 %.486.i, label %B282.if.i, label %B208.i.loopexit

_ZN8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx.exit: ; preds = %B36.i.loopexit, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @rehash-cbd9f973ee83b323(i64 %.1) local_unnamed_addr #1 {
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
  %.57 = getelementptr i8, ptr %.4, i64 24
  %.59 = load i64, ptr %.57, align 4, !invariant.load !0
  %.68 = alloca [8 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.68, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.68, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.68, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.68, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.68, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.68, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.68, i64 56
  store i64 %.11, ptr %.68, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.35, ptr %.fca.3.gep, align 8
  store i64 %.43, ptr %.fca.4.gep, align 8
  store i64 %.51, ptr %.fca.5.gep, align 8
  store i64 %.55, ptr %.fca.6.gep, align 8
  store i64 %.59, ptr %.fca.7.gep, align 8
  %.71 = alloca i64, align 8
  store i64 0, ptr %.71, align 8
  %.77 = ptrtoint ptr %.68 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v48B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.71, i64 %.77)
  %.79 = load i64, ptr %.71, align 8
  ret i64 %.79
}

; Function Attrs: nocallback nofree nosync nounwind speculatable willreturn memory(none)
declare i8 @llvm.cttz.i8(i8, i1 immarg) #2

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #2 = { nocallback nofree nosync nounwind speculatable willreturn memory(none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing6rehashB3v49B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_2924Table_28uint64_2c_202_29xx"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
