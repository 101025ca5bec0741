; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v34B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v34B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.6 = inttoptr i64 %arg.words to ptr
  %.7 = getelementptr i8, ptr %.6, i64 8
  %.9 = load i64, ptr %.7, align 8, !invariant.load !0
  %.11 = getelementptr i8, ptr %.6, i64 16
  %.13 = load i64, ptr %.11, align 8, !invariant.load !0
  %.17 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.30 = getelementptr i8, ptr %.6, i64 32
  %.32 = load ptr, ptr %.30, align 8, !invariant.load !0
  %.96.i6.not = icmp slt i64 %.9, 1
  br i1 %.96.i6.not, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29.exit, label %B60.if.i.lr.ph

B60.if.i.lr.ph:                                   ; preds = %entry
  %.22 = getelementptr i8, ptr %.6, i64 24
  %.24 = load i64, ptr %.22, align 8, !invariant.load !0
  %.217.i3.not = icmp slt i64 %.24, 1
  br label %B60.if.i

B60.i.loopexit:                                   ; preds = %B94.if.i, %B60.if.i
  %exitcond9.not = icmp eq i64 %.109.i, %.9
  br i1 %exitcond9.not, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29.exit, label %B60.if.i

B60.if.i:                                         ; preds = %B60.if.i.lr.ph, %B60.i.loopexit
  %.38.i.08 = phi i64 [ 0, %B60.if.i.lr.ph ], [ %.109.i, %B60.i.loopexit ]
  %.109.i = add nuw nsw i64 %.38.i.08, 1
  br i1 %.217.i3.not, label %B60.i.loopexit, label %B94.if.i.lr.ph

B94.if.i.lr.ph:                                   ; preds = %B60.if.i
  %0 = mul nsw i64 %.38.i.08, %.13
  %.265.i = getelementptr inbounds i32, ptr %.17, i64 %0
  br label %B94.if.i

B94.if.i:                                         ; preds = %B94.if.i.lr.ph, %B94.if.i
  %.161.i.04 = phi i64 [ 0, %B94.if.i.lr.ph ], [ %.230.i, %B94.if.i ]
  %.230.i = add nuw nsw i64 %.161.i.04, 1
  %.266.i = getelementptr inbounds nuw i32, ptr %.265.i, i64 %.161.i.04
  %.267.i = load i32, ptr %.266.i, align 4, !noalias !1
  %.268.i = sext i32 %.267.i to i64
  %.272.i = getelementptr inbounds i64, ptr %.32, i64 %.268.i
  %.273.i = load i64, ptr %.272.i, align 8, !noalias !1
  %.274.i = add nsw i64 %.273.i, 1
  store i64 %.274.i, ptr %.272.i, align 8, !noalias !1
  %exitcond.not = icmp eq i64 %.24, %.230.i
  br i1 %exitcond.not, label %B60.i.loopexit, label %B94.if.i

_ZN8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29.exit: ; preds = %B60.i.loopexit, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @count_locals-4ceeaaed36570e37(i64 %.1) local_unnamed_addr #1 {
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
  %.33 = getelementptr i8, ptr %.4, i64 16
  %.35 = load i64, ptr %.33, align 4, !invariant.load !0
  %.36 = inttoptr i64 %.35 to ptr
  %.37 = getelementptr i8, ptr %.36, i64 16
  %.39 = load i64, ptr %.37, align 4, !invariant.load !0
  %.41 = getelementptr i8, ptr %.36, i64 32
  %.43 = load i64, ptr %.41, align 4, !invariant.load !0
  %.44 = inttoptr i64 %.43 to ptr
  %.47 = load i64, ptr %.44, align 4, !invariant.load !0
  %.54 = alloca [6 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.54, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.54, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.54, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.54, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.54, i64 40
  store i64 %.11, ptr %.54, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.31, ptr %.fca.3.gep, align 8
  store i64 %.39, ptr %.fca.4.gep, align 8
  store i64 %.47, ptr %.fca.5.gep, align 8
  %.57 = alloca i64, align 8
  store i64 0, ptr %.57, align 8
  %.63 = ptrtoint ptr %.54 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v34B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.57, i64 %.63)
  %.65 = load i64, ptr %.57, align 8
  ret i64 %.65
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate12count_localsB3v35B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29x23Table_28int64_2c_201_29"}
