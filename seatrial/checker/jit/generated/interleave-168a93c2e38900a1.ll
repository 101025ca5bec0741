; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v43B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels11deduplicate5_copyB3v45B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590dx = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v43B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.7 = inttoptr i64 %arg.words to ptr
  %.11 = add i64 %arg.words, 72
  %.17 = getelementptr i8, ptr %.7, i64 136
  %.19 = load ptr, ptr %.17, align 8, !invariant.load !0
  %.18.i = inttoptr i64 %.11 to ptr
  %.19.i = getelementptr i8, ptr %.18.i, i64 40
  %.21.i = load i64, ptr %.19.i, align 8, !invariant.load !0, !noalias !1
  %.23.i = getelementptr i8, ptr %.18.i, i64 32
  %.25.i = load ptr, ptr %.23.i, align 8, !invariant.load !0, !noalias !1
  %.112.i34.not = icmp slt i64 %.21.i, 1
  br i1 %.112.i34.not, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29.exit, label %B80.if.i.lr.ph

B80.if.i.lr.ph:                                   ; preds = %entry
  %.8 = getelementptr i8, ptr %.7, i64 64
  %.10 = load i64, ptr %.8, align 8, !invariant.load !0
  %.173.i = getelementptr i8, ptr %.7, i64 32
  %.28.i = getelementptr i8, ptr %.7, i64 16
  %.88.i = getelementptr i8, ptr %.7, i64 48
  %.15.i6 = load ptr, ptr %.18.i, align 8, !invariant.load !0, !noalias !4
  %.28.i9 = getelementptr i8, ptr %.18.i, i64 16
  %.30.i10 = load ptr, ptr %.28.i9, align 8, !invariant.load !0, !noalias !4
  %.45.i14 = load ptr, ptr %.7, align 8, !invariant.load !0, !noalias !4
  %.60.i17 = load ptr, ptr %.28.i, align 8, !invariant.load !0, !noalias !4
  %.88.i23 = getelementptr i8, ptr %.18.i, i64 48
  %.90.i24 = load ptr, ptr %.88.i23, align 8, !invariant.load !0, !noalias !4
  %.106.i28 = load ptr, ptr %.173.i, align 8, !invariant.load !0, !noalias !4
  %.121.i31 = load ptr, ptr %.88.i, align 8, !invariant.load !0, !noalias !4
  br label %B80.if.i

B88.i:                                            ; preds = %B80.if.i
  %0 = getelementptr i64, ptr %.106.i28, i64 %early.2.0.i36
  %.185.i = getelementptr i8, ptr %0, i64 -8
  %.186.i = load i64, ptr %.185.i, align 8, !noalias !1
  %.202.i = getelementptr inbounds i64, ptr %.25.i, i64 %.54.i.037
  %.203.i = load i64, ptr %.202.i, align 8, !noalias !1
  %.204.i = icmp sgt i64 %.186.i, %.203.i
  br i1 %.204.i, label %B150.i, label %B274.i

B150.i:                                           ; preds = %B88.i, %B212.i
  %early.4.1.i = phi i64 [ %.211.i, %B212.i ], [ %early.2.0.i36, %B88.i ]
  %.211.i = add nsw i64 %early.4.1.i, -1
  %.214.i = add nsw i64 %early.4.1.i, %.54.i.037
  %.21.i1 = getelementptr inbounds i64, ptr %.45.i14, i64 %.211.i
  %.22.i = load i64, ptr %.21.i1, align 8, !noalias !7
  %.36.i = getelementptr inbounds i16, ptr %.60.i17, i64 %.211.i
  %.37.i = load i16, ptr %.36.i, align 2, !noalias !7
  %.51.i = getelementptr inbounds i64, ptr %.45.i14, i64 %.214.i
  store i64 %.22.i, ptr %.51.i, align 8, !noalias !7
  %.66.i = getelementptr inbounds i16, ptr %.60.i17, i64 %.214.i
  store i16 %.37.i, ptr %.66.i, align 2, !noalias !7
  %.81.i = getelementptr inbounds i64, ptr %.106.i28, i64 %.211.i
  %.82.i = load i64, ptr %.81.i, align 8, !noalias !7
  %.96.i = getelementptr inbounds i32, ptr %.121.i31, i64 %.211.i
  %.97.i = load i32, ptr %.96.i, align 4, !noalias !7
  %.112.i3 = getelementptr inbounds i64, ptr %.106.i28, i64 %.214.i
  store i64 %.82.i, ptr %.112.i3, align 8, !noalias !7
  %.128.i = getelementptr inbounds i32, ptr %.121.i31, i64 %.214.i
  store i32 %.97.i, ptr %.128.i, align 4, !noalias !7
  %.252.not.i = icmp eq i64 %.211.i, 0
  br i1 %.252.not.i, label %B274.i, label %B212.i

B212.i:                                           ; preds = %B150.i
  %1 = getelementptr i64, ptr %.106.i28, i64 %early.4.1.i
  %.278.i = getelementptr i8, ptr %1, i64 -16
  %.279.i = load i64, ptr %.278.i, align 8, !noalias !1
  %.296.i = load i64, ptr %.202.i, align 8, !noalias !1
  %.297.i = icmp sgt i64 %.279.i, %.296.i
  br i1 %.297.i, label %B150.i, label %B274.i

B274.i:                                           ; preds = %B212.i, %B150.i, %B80.if.i, %B88.i
  %early.3.2.i = phi i64 [ %early.2.0.i36, %B88.i ], [ 0, %B80.if.i ], [ 0, %B150.i ], [ %.211.i, %B212.i ]
  %.314.i = add nsw i64 %early.3.2.i, %.54.i.037
  %.21.i7 = getelementptr inbounds i64, ptr %.15.i6, i64 %.54.i.037
  %.22.i8 = load i64, ptr %.21.i7, align 8, !noalias !4
  %.36.i11 = getelementptr inbounds i16, ptr %.30.i10, i64 %.54.i.037
  %.37.i12 = load i16, ptr %.36.i11, align 2, !noalias !4
  %.51.i15 = getelementptr inbounds i64, ptr %.45.i14, i64 %.314.i
  store i64 %.22.i8, ptr %.51.i15, align 8, !noalias !4
  %.66.i18 = getelementptr inbounds i16, ptr %.60.i17, i64 %.314.i
  store i16 %.37.i12, ptr %.66.i18, align 2, !noalias !4
  %.81.i21 = getelementptr inbounds i64, ptr %.25.i, i64 %.54.i.037
  %.82.i22 = load i64, ptr %.81.i21, align 8, !noalias !4
  %.96.i25 = getelementptr inbounds i32, ptr %.90.i24, i64 %.54.i.037
  %.97.i26 = load i32, ptr %.96.i25, align 4, !noalias !4
  %.112.i29 = getelementptr inbounds i64, ptr %.106.i28, i64 %.314.i
  store i64 %.82.i22, ptr %.112.i29, align 8, !noalias !4
  %.128.i32 = getelementptr inbounds i32, ptr %.121.i31, i64 %.314.i
  store i32 %.97.i26, ptr %.128.i32, align 4, !noalias !4
  %.360.i = load i32, ptr %.96.i25, align 4, !noalias !1
  %.361.i = sext i32 %.360.i to i64
  %.367.i = getelementptr inbounds i64, ptr %.19, i64 %.361.i
  %.368.i = load i64, ptr %.367.i, align 8, !noalias !1
  %.369.i = add nsw i64 %.368.i, 1
  store i64 %.369.i, ptr %.367.i, align 8, !noalias !1
  %.112.i = icmp sgt i64 %.54.i.037.in, 1
  br i1 %.112.i, label %B80.if.i, label %_ZN8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29.exit

B80.if.i:                                         ; preds = %B80.if.i.lr.ph, %B274.i
  %.54.i.037.in = phi i64 [ %.21.i, %B80.if.i.lr.ph ], [ %.54.i.037, %B274.i ]
  %early.2.0.i36 = phi i64 [ %.10, %B80.if.i.lr.ph ], [ %early.3.2.i, %B274.i ]
  %.54.i.037 = add nsw i64 %.54.i.037.in, -1
  %.158.not.i = icmp eq i64 %early.2.0.i36, 0
  br i1 %.158.not.i, label %B274.i, label %B88.i

_ZN8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29.exit: ; preds = %B274.i, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @interleave-168a93c2e38900a1(i64 %.1) local_unnamed_addr #1 {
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
  %.89 = getelementptr i8, ptr %.4, i64 48
  %.91 = load i64, ptr %.89, align 4, !invariant.load !0
  %.92 = inttoptr i64 %.91 to ptr
  %.93 = getelementptr i8, ptr %.92, i64 16
  %.95 = load i64, ptr %.93, align 4, !invariant.load !0
  %.97 = getelementptr i8, ptr %.92, i64 32
  %.99 = load i64, ptr %.97, align 4, !invariant.load !0
  %.100 = inttoptr i64 %.99 to ptr
  %.103 = load i64, ptr %.100, align 4, !invariant.load !0
  %.105 = getelementptr i8, ptr %.4, i64 56
  %.107 = load i64, ptr %.105, align 4, !invariant.load !0
  %.108 = inttoptr i64 %.107 to ptr
  %.109 = getelementptr i8, ptr %.108, i64 16
  %.111 = load i64, ptr %.109, align 4, !invariant.load !0
  %.113 = getelementptr i8, ptr %.108, i64 32
  %.115 = load i64, ptr %.113, align 4, !invariant.load !0
  %.116 = inttoptr i64 %.115 to ptr
  %.119 = load i64, ptr %.116, align 4, !invariant.load !0
  %.121 = getelementptr i8, ptr %.4, i64 64
  %.123 = load i64, ptr %.121, align 4, !invariant.load !0
  %.124 = inttoptr i64 %.123 to ptr
  %.125 = getelementptr i8, ptr %.124, i64 16
  %.127 = load i64, ptr %.125, align 4, !invariant.load !0
  %.129 = getelementptr i8, ptr %.124, i64 32
  %.131 = load i64, ptr %.129, align 4, !invariant.load !0
  %.132 = inttoptr i64 %.131 to ptr
  %.135 = load i64, ptr %.132, align 4, !invariant.load !0
  %.137 = getelementptr i8, ptr %.4, i64 72
  %.139 = load i64, ptr %.137, align 4, !invariant.load !0
  %.140 = inttoptr i64 %.139 to ptr
  %.141 = getelementptr i8, ptr %.140, i64 16
  %.143 = load i64, ptr %.141, align 4, !invariant.load !0
  %.145 = getelementptr i8, ptr %.140, i64 32
  %.147 = load i64, ptr %.145, align 4, !invariant.load !0
  %.148 = inttoptr i64 %.147 to ptr
  %.151 = load i64, ptr %.148, align 4, !invariant.load !0
  %.171 = alloca [19 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.171, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.171, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.171, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.171, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.171, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.171, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.171, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.171, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.171, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.171, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.171, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.171, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.171, i64 104
  %.fca.14.gep = getelementptr inbounds nuw i8, ptr %.171, i64 112
  %.fca.15.gep = getelementptr inbounds nuw i8, ptr %.171, i64 120
  %.fca.16.gep = getelementptr inbounds nuw i8, ptr %.171, i64 128
  %.fca.17.gep = getelementptr inbounds nuw i8, ptr %.171, i64 136
  %.fca.18.gep = getelementptr inbounds nuw i8, ptr %.171, i64 144
  store i64 %.11, ptr %.171, align 8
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
  store i64 %.119, ptr %.fca.14.gep, align 8
  store i64 %.127, ptr %.fca.15.gep, align 8
  store i64 %.135, ptr %.fca.16.gep, align 8
  store i64 %.143, ptr %.fca.17.gep, align 8
  store i64 %.151, ptr %.fca.18.gep, align 8
  %.174 = alloca i64, align 8
  store i64 0, ptr %.174, align 8
  %.180 = ptrtoint ptr %.171 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v43B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.174, i64 %.180)
  %.182 = load i64, ptr %.174, align 8
  ret i64 %.182
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate10interleaveB3v44B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590d23Table_28int64_2c_201_29"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate5_copyB3v45B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590dx: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate5_copyB3v45B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590dx"}
!7 = !{!8, !2}
!8 = distinct !{!8, !9, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate5_copyB3v45B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590dx: %retptr"}
!9 = distinct !{!9, !"_ZN8seatrial7checker6search8compiled7kernels11deduplicate5_copyB3v45B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dx26StepBuffer091fd82d06f1590dx"}
