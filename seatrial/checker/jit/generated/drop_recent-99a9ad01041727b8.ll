; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v32B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v32B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.7 = inttoptr i64 %arg.words to ptr
  %.8 = getelementptr i8, ptr %.7, i64 64
  %.10 = load i64, ptr %.8, align 8, !invariant.load !0
  %.16 = getelementptr i8, ptr %.7, i64 88
  %.18 = load i64, ptr %.16, align 8, !invariant.load !0
  %.20 = getelementptr i8, ptr %.7, i64 72
  %.22 = load ptr, ptr %.20, align 8, !invariant.load !0
  %.31 = getelementptr i8, ptr %.7, i64 96
  %.33 = load ptr, ptr %.31, align 8, !invariant.load !0
  %.32.i = add nsw i64 %.18, -1
  %.118.i1.not = icmp slt i64 %.10, 1
  br i1 %.118.i1.not, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29.exit, label %B106.if.i.lr.ph

B106.if.i.lr.ph:                                  ; preds = %entry
  %.164.i = load ptr, ptr %.7, align 8, !invariant.load !0, !noalias !1
  %.178.i = getelementptr i8, ptr %.7, i64 16
  %.180.i = load ptr, ptr %.178.i, align 8, !invariant.load !0, !noalias !1
  %.194.i = getelementptr i8, ptr %.7, i64 48
  %.196.i = load ptr, ptr %.194.i, align 8, !invariant.load !0, !noalias !1
  %.286.i = getelementptr i8, ptr %.7, i64 32
  %.288.i = load ptr, ptr %.286.i, align 8, !invariant.load !0, !noalias !1
  br label %B106.if.i

B106.if.i:                                        ; preds = %B106.if.i.lr.ph, %B106.if.i
  %count.2.0.i4 = phi i64 [ 0, %B106.if.i.lr.ph ], [ %.323.i, %B106.if.i ]
  %.62.i.03 = phi i64 [ 0, %B106.if.i.lr.ph ], [ %.131.i, %B106.if.i ]
  %.131.i = add nuw nsw i64 %.62.i.03, 1
  %.170.i = getelementptr inbounds nuw i64, ptr %.164.i, i64 %.62.i.03
  %.171.i = load i64, ptr %.170.i, align 8, !noalias !1
  %.186.i = getelementptr inbounds nuw i16, ptr %.180.i, i64 %.62.i.03
  %.187.i = load i16, ptr %.186.i, align 2, !noalias !1
  %.202.i = getelementptr inbounds nuw i32, ptr %.196.i, i64 %.62.i.03
  %.203.i = load i32, ptr %.202.i, align 4, !noalias !1
  %.204.i = sext i32 %.203.i to i64
  %.206.i = zext i16 %.187.i to i64
  %.208.i = mul nsw i64 %.18, %.206.i
  %.211.i = getelementptr inbounds i64, ptr %.22, i64 %.208.i
  %.220.i = getelementptr inbounds i64, ptr %.33, i64 %.204.i
  %.221.i = load i64, ptr %.220.i, align 8, !noalias !1
  %.222.i = add nsw i64 %.221.i, 1
  store i64 %.222.i, ptr %.220.i, align 8, !noalias !1
  %.243.i = getelementptr inbounds nuw i64, ptr %.164.i, i64 %count.2.0.i4
  store i64 %.171.i, ptr %.243.i, align 8, !noalias !1
  %.260.i = getelementptr inbounds nuw i16, ptr %.180.i, i64 %count.2.0.i4
  store i16 %.187.i, ptr %.260.i, align 2, !noalias !1
  %.278.i = getelementptr inbounds nuw i32, ptr %.196.i, i64 %count.2.0.i4
  store i32 %.203.i, ptr %.278.i, align 4, !noalias !1
  %.294.i = getelementptr inbounds nuw i64, ptr %.288.i, i64 %.62.i.03
  %.295.i = load i64, ptr %.294.i, align 8, !noalias !1
  %.311.i = getelementptr inbounds nuw i64, ptr %.288.i, i64 %count.2.0.i4
  store i64 %.295.i, ptr %.311.i, align 8, !noalias !1
  %.314.i = and i64 %.171.i, %.32.i
  %.317.i = getelementptr inbounds i64, ptr %.211.i, i64 %.314.i
  %.318.i = load i64, ptr %.317.i, align 8, !noalias !1
  %.319.i = icmp ne i64 %.318.i, %.171.i
  %.322.i = zext i1 %.319.i to i64
  %.323.i = add nuw nsw i64 %count.2.0.i4, %.322.i
  store i64 %.171.i, ptr %.317.i, align 8, !noalias !1
  %exitcond.not = icmp eq i64 %.131.i, %.10
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29.exit, label %B106.if.i

_ZN8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29.exit: ; preds = %B106.if.i, %entry
  %count.2.0.i.lcssa = phi i64 [ 0, %entry ], [ %.323.i, %B106.if.i ]
  store i64 %count.2.0.i.lcssa, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @drop_recent-99a9ad01041727b8(i64 %.1) local_unnamed_addr #1 {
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
  %.73 = getelementptr i8, ptr %.4, i64 40
  %.75 = load i64, ptr %.73, align 4, !invariant.load !0
  %.76 = inttoptr i64 %.75 to ptr
  %.77 = getelementptr i8, ptr %.76, i64 16
  %.79 = load i64, ptr %.77, align 4, !invariant.load !0
  %.81 = getelementptr i8, ptr %.76, i64 32
  %.83 = load i64, ptr %.81, align 4, !invariant.load !0
  %.84 = inttoptr i64 %.83 to ptr
  %.87 = load i64, ptr %.84, align 4, !invariant.load !0
  %.93 = getelementptr i8, ptr %.84, i64 8
  %.95 = load i64, ptr %.93, align 4, !invariant.load !0
  %.97 = getelementptr i8, ptr %.4, i64 48
  %.99 = load i64, ptr %.97, align 4, !invariant.load !0
  %.100 = inttoptr i64 %.99 to ptr
  %.101 = getelementptr i8, ptr %.100, i64 16
  %.103 = load i64, ptr %.101, align 4, !invariant.load !0
  %.105 = getelementptr i8, ptr %.100, i64 32
  %.107 = load i64, ptr %.105, align 4, !invariant.load !0
  %.108 = inttoptr i64 %.107 to ptr
  %.111 = load i64, ptr %.108, align 4, !invariant.load !0
  %.126 = alloca [14 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.126, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.126, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.126, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.126, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.126, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.126, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.126, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.126, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.126, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.126, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.126, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.126, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.126, i64 104
  store i64 %.11, ptr %.126, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.35, ptr %.fca.3.gep, align 8
  store i64 %.43, ptr %.fca.4.gep, align 8
  store i64 %.51, ptr %.fca.5.gep, align 8
  store i64 %.59, ptr %.fca.6.gep, align 8
  store i64 %.67, ptr %.fca.7.gep, align 8
  store i64 %.71, ptr %.fca.8.gep, align 8
  store i64 %.79, ptr %.fca.9.gep, align 8
  store i64 %.87, ptr %.fca.10.gep, align 8
  store i64 %.95, ptr %.fca.11.gep, align 8
  store i64 %.103, ptr %.fca.12.gep, align 8
  store i64 %.111, ptr %.fca.13.gep, align 8
  %.129 = alloca i64, align 8
  store i64 0, ptr %.129, align 8
  %.135 = ptrtoint ptr %.126 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v32B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.129, i64 %.135)
  %.137 = load i64, ptr %.129, align 8
  ret i64 %.137
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate11drop_recentB3v33B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx24Table_28uint64_2c_202_2923Table_28int64_2c_201_29"}
