; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v54B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29 = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v54B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.6 = inttoptr i64 %arg.words to ptr
  %.13 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.22 = getelementptr i8, ptr %.6, i64 16
  %.24 = load ptr, ptr %.22, align 8, !invariant.load !0
  %.29 = getelementptr i8, ptr %.6, i64 40
  %.31 = load i64, ptr %.29, align 8, !invariant.load !0
  %.33 = getelementptr i8, ptr %.6, i64 32
  %.35 = load ptr, ptr %.33, align 8, !invariant.load !0
  %.44 = getelementptr i8, ptr %.6, i64 48
  %.46 = load ptr, ptr %.44, align 8, !invariant.load !0
  %.55 = getelementptr i8, ptr %.6, i64 80
  %.57 = load i64, ptr %.55, align 8, !invariant.load !0
  %.59 = getelementptr i8, ptr %.6, i64 64
  %.61 = load ptr, ptr %.59, align 8, !invariant.load !0
  %.34.i = getelementptr inbounds i32, ptr %.61, i64 %.57
  %.47.idx.i = shl nsw i64 %.57, 3
  %.47.i = getelementptr inbounds i8, ptr %.61, i64 %.47.idx.i
  %.60.idx.i = mul nsw i64 %.57, 12
  %.60.i = getelementptr inbounds i8, ptr %.61, i64 %.60.idx.i
  %.169.i18.not = icmp slt i64 %.31, 1
  br i1 %.169.i18.not, label %_ZN8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit, label %B130.if.i

B188.i:                                           ; preds = %B188.i.outer, %B653.i
  %height.3.2.i = phi i64 [ %height.5.3.i, %B653.i ], [ %height.3.2.i.ph, %B188.i.outer ]
  %depth.5.2.i = phi i64 [ %depth.4.2.i, %B653.i ], [ %depth.5.2.i.ph, %B188.i.outer ]
  %.291.i = getelementptr inbounds nuw i32, ptr %.61, i64 %depth.5.2.i
  %.292.i = load i32, ptr %.291.i, align 4, !noalias !1
  %.293.i = sext i32 %.292.i to i64
  %.301.i = getelementptr inbounds i32, ptr %.47.i, i64 %.293.i
  %.302.i = load i32, ptr %.301.i, align 4, !noalias !1
  %.304.i = icmp eq i32 %.302.i, 0
  br i1 %.304.i, label %B228.i, label %B268.i

B228.i:                                           ; preds = %B188.i
  %.312.i = getelementptr inbounds i32, ptr %.34.i, i64 %height.3.2.i
  store i32 %.292.i, ptr %.312.i, align 4, !noalias !1
  %.315.i = add nsw i64 %height.3.2.i, 1
  %.322.i = trunc i64 %.315.i to i32
  store i32 %.322.i, ptr %.301.i, align 4, !noalias !1
  %.332.i = getelementptr inbounds i32, ptr %.60.i, i64 %.293.i
  store i32 %.322.i, ptr %.332.i, align 4, !noalias !1
  br label %B268.i

B268.i:                                           ; preds = %B228.i, %B188.i
  %height.5.3.i = phi i64 [ %.315.i, %B228.i ], [ %height.3.2.i, %B188.i ]
  %.341.i = getelementptr inbounds i64, ptr %.46, i64 %.293.i
  %.342.i = load i64, ptr %.341.i, align 8, !noalias !1
  %0 = getelementptr i64, ptr %.13, i64 %.293.i
  %.348.i = getelementptr i8, ptr %0, i64 8
  %.349.i = load i64, ptr %.348.i, align 8, !noalias !1
  %.350.i = icmp slt i64 %.342.i, %.349.i
  br i1 %.350.i, label %B310.i, label %B500.i

B310.i:                                           ; preds = %B268.i
  %.341.i.le = getelementptr inbounds i64, ptr %.46, i64 %.293.i
  %.361.i = getelementptr inbounds i32, ptr %.24, i64 %.342.i
  %.362.i = load i32, ptr %.361.i, align 4, !noalias !1
  %.363.i = sext i32 %.362.i to i64
  %.371.i = getelementptr inbounds i32, ptr %.47.i, i64 %.363.i
  %.372.i = load i32, ptr %.371.i, align 4, !noalias !1
  %.374.i = icmp eq i32 %.372.i, 0
  br i1 %.374.i, label %B362.i, label %B384.i

B362.i:                                           ; preds = %B310.i
  %.379.i = add nuw nsw i64 %depth.5.2.i, 1
  %.390.i = getelementptr inbounds i32, ptr %.61, i64 %.379.i
  store i32 %.362.i, ptr %.390.i, align 4, !noalias !1
  br label %B653.i

B384.i:                                           ; preds = %B310.i
  %.399.i = getelementptr inbounds i32, ptr %.35, i64 %.363.i
  %.400.i = load i32, ptr %.399.i, align 4, !noalias !1
  %.402.i = icmp slt i32 %.400.i, 0
  br i1 %.402.i, label %B408.i, label %B466.i

B408.i:                                           ; preds = %B384.i
  %.408.i = getelementptr inbounds i32, ptr %.60.i, i64 %.363.i
  %.409.i = load i32, ptr %.408.i, align 4, !noalias !1
  %.415.i = getelementptr inbounds i32, ptr %.60.i, i64 %.293.i
  %.416.i = load i32, ptr %.415.i, align 4, !noalias !1
  %.418.i = icmp slt i32 %.409.i, %.416.i
  br i1 %.418.i, label %B444.i, label %B466.i

B444.i:                                           ; preds = %B408.i
  store i32 %.409.i, ptr %.415.i, align 4, !noalias !1
  %.449.i.pre = load i64, ptr %.341.i.le, align 8, !noalias !1
  br label %B466.i

B466.i:                                           ; preds = %B444.i, %B408.i, %B384.i
  %.449.i = phi i64 [ %.449.i.pre, %B444.i ], [ %.342.i, %B408.i ], [ %.342.i, %B384.i ]
  %.450.i = add nsw i64 %.449.i, 1
  store i64 %.450.i, ptr %.341.i.le, align 8, !noalias !1
  br label %B653.i

B500.i:                                           ; preds = %B268.i
  %.469.i = add nsw i64 %depth.5.2.i, -1
  %.479.i = getelementptr inbounds i32, ptr %.60.i, i64 %.293.i
  %.480.i = load i32, ptr %.479.i, align 4, !noalias !1
  %.487.i = load i32, ptr %.301.i, align 4, !noalias !1
  %.489.i = icmp eq i32 %.480.i, %.487.i
  br i1 %.489.i, label %B546.i, label %B636.i

B546.i:                                           ; preds = %B500.i
  %.488.i = sext i32 %.480.i to i64
  %.511.not.i = icmp slt i64 %height.5.3.i, %.488.i
  br i1 %.511.not.i, label %B626.i, label %B570.i

B570.i:                                           ; preds = %B546.i, %B570.i
  %height.10.3.i = phi i64 [ %.516.i, %B570.i ], [ %height.5.3.i, %B546.i ]
  %.516.i = add nsw i64 %height.10.3.i, -1
  %.524.i = getelementptr inbounds i32, ptr %.34.i, i64 %.516.i
  %.525.i = load i32, ptr %.524.i, align 4, !noalias !1
  %.526.i = sext i32 %.525.i to i64
  %.532.i = getelementptr inbounds i32, ptr %.35, i64 %.526.i
  store i32 %count.2.2.i.ph, ptr %.532.i, align 4, !noalias !1
  %.539.i = load i32, ptr %.301.i, align 4, !noalias !1
  %.540.i = sext i32 %.539.i to i64
  %.541.not.not.i = icmp sgt i64 %height.10.3.i, %.540.i
  br i1 %.541.not.not.i, label %B570.i, label %B626.i

B626.i:                                           ; preds = %B570.i, %B546.i
  %height.9.4.i = phi i64 [ %height.5.3.i, %B546.i ], [ %.516.i, %B570.i ]
  %.553.i = add i32 %count.2.2.i.ph, 1
  br label %B636.i

B636.i:                                           ; preds = %B626.i, %B500.i
  %height.8.3.i = phi i64 [ %height.9.4.i, %B626.i ], [ %height.5.3.i, %B500.i ]
  %count.6.3.i = phi i32 [ %.553.i, %B626.i ], [ %count.2.2.i.ph, %B500.i ]
  %.583.i.not = icmp eq i64 %depth.5.2.i, 0
  br i1 %.583.i.not, label %B648.i, label %B188.i.outer

B188.i.outer:                                     ; preds = %B130.if.i, %B636.i
  %height.3.2.i.ph = phi i64 [ %height.8.3.i, %B636.i ], [ %height.6.0.i21, %B130.if.i ]
  %count.2.2.i.ph = phi i32 [ %count.6.3.i, %B636.i ], [ %count.4.0.i22, %B130.if.i ]
  %depth.5.2.i.ph = phi i64 [ %.469.i, %B636.i ], [ 0, %B130.if.i ]
  br label %B188.i

B648.i:                                           ; preds = %B653.i, %B636.i, %B130.if.i
  %height.7.3.i = phi i64 [ %height.6.0.i21, %B130.if.i ], [ %height.5.3.i, %B653.i ], [ %height.8.3.i, %B636.i ]
  %count.5.3.i = phi i32 [ %count.4.0.i22, %B130.if.i ], [ %count.2.2.i.ph, %B653.i ], [ %count.6.3.i, %B636.i ]
  %exitcond.not = icmp eq i64 %.31, %.182.i
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit, label %B130.if.i

B653.i:                                           ; preds = %B466.i, %B362.i
  %depth.4.2.i = phi i64 [ %.379.i, %B362.i ], [ %depth.5.2.i, %B466.i ]
  %.272.i = icmp sgt i64 %depth.4.2.i, -1
  br i1 %.272.i, label %B188.i, label %B648.i

B130.if.i:                                        ; preds = %entry, %B648.i
  %count.4.0.i22 = phi i32 [ %count.5.3.i, %B648.i ], [ 0, %entry ]
  %height.6.0.i21 = phi i64 [ %height.7.3.i, %B648.i ], [ 0, %entry ]
  %.112.i.020 = phi i64 [ %.182.i, %B648.i ], [ 0, %entry ]
  %.182.i = add nuw nsw i64 %.112.i.020, 1
  %.208.i = trunc i64 %.112.i.020 to i32
  store i32 %.208.i, ptr %.61, align 4, !noalias !1
  %.216.i = getelementptr inbounds nuw i32, ptr %.47.i, i64 %.112.i.020
  %.217.i = load i32, ptr %.216.i, align 4, !noalias !1
  %.219.i.not = icmp eq i32 %.217.i, 0
  br i1 %.219.i.not, label %B188.i.outer, label %B648.i

_ZN8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29.exit: ; preds = %B648.i, %entry
  store ptr null, ptr %retptr, align 8
  ret void
}

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @label_components-b7a633c9faff9e05(i64 %.1) local_unnamed_addr #1 {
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
  %.89 = getelementptr i8, ptr %.80, i64 8
  %.91 = load i64, ptr %.89, align 4, !invariant.load !0
  %.103 = alloca [11 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.103, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.103, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.103, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.103, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.103, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.103, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.103, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.103, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.103, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.103, i64 80
  store i64 %.11, ptr %.103, align 8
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
  %.106 = alloca i64, align 8
  store i64 0, ptr %.106, align 8
  %.112 = ptrtoint ptr %.103 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB3v54B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.106, i64 %.112)
  %.114 = load i64, ptr %.106, align 8
  ret i64 %.114
}

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels10components16label_componentsB3v55B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int64_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_2923Table_28int32_2c_202_29"}
