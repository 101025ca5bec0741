; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v52B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v52B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.6 = inttoptr i64 %arg.words to ptr
  %.13 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.22 = getelementptr i8, ptr %.6, i64 16
  %.24 = load ptr, ptr %.22, align 8, !invariant.load !0
  %.33 = getelementptr i8, ptr %.6, i64 32
  %.35 = load ptr, ptr %.33, align 8, !invariant.load !0
  %.40 = getelementptr i8, ptr %.6, i64 48
  %.42 = load i64, ptr %.40, align 8, !invariant.load !0
  %.48 = getelementptr i8, ptr %.6, i64 56
  %.50 = load ptr, ptr %.48, align 8, !invariant.load !0
  %.98.i1.not = icmp slt i64 %.42, 1
  br i1 %.98.i1.not, label %_ZN8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29.exit, label %B34.if.i.lr.ph

B34.if.i.lr.ph:                                   ; preds = %entry
  %.7 = getelementptr i8, ptr %.6, i64 8
  %.9 = load i64, ptr %.7, align 8, !invariant.load !0
  %.24.i = add nsw i64 %.9, -1
  br label %B34.if.i

B34.if.i:                                         ; preds = %B34.if.i.lr.ph, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.40.i.03 = phi i64 [ 0, %B34.if.i.lr.ph ], [ %.111.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ]
  %.111.i = add nuw nsw i64 %.40.i.03, 1
  %.140.i = getelementptr inbounds nuw i64, ptr %.35, i64 %.40.i.03
  %.141.i = load i64, ptr %.140.i, align 8, !noalias !1
  %.29.i = mul i64 %.141.i, -7046029254386353131
  %.30.i = lshr i64 %.29.i, 32
  %.32.i = and i64 %.30.i, %.24.i
  %.44.i = getelementptr inbounds nuw i64, ptr %.13, i64 %.32.i
  %.45.i = load i64, ptr %.44.i, align 8, !noalias !4
  %.46.not.i = icmp eq i64 %.45.i, 0
  %.64.not.i = icmp eq i64 %.45.i, %.141.i
  %or.cond.i = or i1 %.46.not.i, %.64.not.i
  br i1 %or.cond.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

B172.i:                                           ; preds = %B34.if.i, %B172.i
  %slot.2.0.i = phi i64 [ %.74.i, %B172.i ], [ %.32.i, %B34.if.i ]
  %.70.i = add i64 %slot.2.0.i, 1
  %.74.i = and i64 %.70.i, %.24.i
  %.85.i = getelementptr inbounds i64, ptr %.13, i64 %.74.i
  %.86.i = load i64, ptr %.85.i, align 8, !noalias !4
  %.87.not.i = icmp eq i64 %.86.i, 0
  %.104.not.i = icmp eq i64 %.86.i, %.141.i
  %or.cond43.i = or i1 %.87.not.i, %.104.not.i
  br i1 %or.cond43.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B172.i, %B34.if.i
  %slot.3.1.i = phi i64 [ %.32.i, %B34.if.i ], [ %.74.i, %B172.i ]
  %.170.i = getelementptr inbounds i32, ptr %.24, i64 %slot.3.1.i
  %.171.i = load i32, ptr %.170.i, align 4, !noalias !1
  %.177.i = getelementptr inbounds nuw i32, ptr %.50, i64 %.40.i.03
  store i32 %.171.i, ptr %.177.i, align 4, !noalias !1
  %exitcond.not = icmp eq i64 %.111.i, %.42
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29.exit, label %B34.if.i

_ZN8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29.exit: ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @get_values-112e20bce8596049(i64 %.1) local_unnamed_addr #1 {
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
  %.57 = getelementptr i8, ptr %.4, i64 32
  %.59 = load i64, ptr %.57, align 4, !invariant.load !0
  %.60 = inttoptr i64 %.59 to ptr
  %.61 = getelementptr i8, ptr %.60, i64 16
  %.63 = load i64, ptr %.61, align 4, !invariant.load !0
  %.65 = getelementptr i8, ptr %.60, i64 32
  %.67 = load i64, ptr %.65, align 4, !invariant.load !0
  %.68 = inttoptr i64 %.67 to ptr
  %.71 = load i64, ptr %.68, align 4, !invariant.load !0
  %.81 = alloca [9 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.81, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.81, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.81, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.81, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.81, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.81, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.81, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.81, i64 64
  store i64 %.11, ptr %.81, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.35, ptr %.fca.3.gep, align 8
  store i64 %.43, ptr %.fca.4.gep, align 8
  store i64 %.51, ptr %.fca.5.gep, align 8
  store i64 %.55, ptr %.fca.6.gep, align 8
  store i64 %.63, ptr %.fca.7.gep, align 8
  store i64 %.71, ptr %.fca.8.gep, align 8
  %.84 = alloca i64, align 8
  store i64 0, ptr %.84, align 8
  %.90 = ptrtoint ptr %.81 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v52B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.84, i64 %.90)
  %.92 = load i64, ptr %.84, align 8
  ret i64 %.92
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing10get_valuesB3v53B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_2923Table_28int32_2c_201_2924Table_28uint64_2c_201_29x23Table_28int32_2c_201_29"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
