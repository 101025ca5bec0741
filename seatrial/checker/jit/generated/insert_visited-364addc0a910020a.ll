; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v1B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8builtins6ol_min12_3clocals_3e4implB2v3B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE15StarArgUniTupleIxLi2EE = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing13prefetch_slotB2v4B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing9home_slotB2v5B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v1B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.22289.i = alloca [2048 x i64], align 8
  %.6 = inttoptr i64 %arg.words to ptr
  %.11 = getelementptr i8, ptr %.6, i64 16
  %.13 = load i64, ptr %.11, align 8, !invariant.load !0
  %.17 = load ptr, ptr %.6, align 8, !invariant.load !0
  %.22 = getelementptr i8, ptr %.6, i64 24
  %.24 = load i64, ptr %.22, align 8, !invariant.load !0
  %.26 = getelementptr i8, ptr %.6, i64 32
  %.28 = load i64, ptr %.26, align 8, !invariant.load !0
  %.30 = getelementptr i8, ptr %.6, i64 48
  %.32 = load i64, ptr %.30, align 8, !invariant.load !0
  %.34 = getelementptr i8, ptr %.6, i64 40
  %.36 = load ptr, ptr %.34, align 8, !invariant.load !0
  %.45 = getelementptr i8, ptr %.6, i64 56
  %.47 = load ptr, ptr %.45, align 8, !invariant.load !0
  %.56 = getelementptr i8, ptr %.6, i64 72
  %.58 = load ptr, ptr %.56, align 8, !invariant.load !0
  call void @llvm.lifetime.start.p0(ptr nonnull %.22289.i)
  %0 = add nuw i64 %.32, 2047
  %.95.i = lshr i64 %0, 11
  %.72.i.inv = icmp slt i64 %.32, 1
  %.121.i510 = icmp eq i64 %.95.i, 0
  %.121.i5 = select i1 %.72.i.inv, i1 true, i1 %.121.i510
  br i1 %.121.i5, label %_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29.exit, label %B142.if.i

B330.i:                                           ; preds = %B258.if.i, %B142.if.i
  %count.2.1.i.lcssa = phi i64 [ 0, %B142.if.i ], [ %.345.i, %B258.if.i ]
  %.397.i = add nuw i64 %count.2.1.i.lcssa, 24
  %spec.select17 = tail call i64 @llvm.smax.i64(i64 %.397.i, i64 0)
  %.444.i31 = icmp eq i64 %spec.select17, 0
  br i1 %.444.i31, label %B140.i.backedge, label %B374.if.i.preheader

B374.if.i.preheader:                              ; preds = %B330.i
  %1 = add nsw i64 %spec.select17, -25
  br label %B374.if.i

B406.i:                                           ; preds = %B374.if.i
  %.498.i = getelementptr inbounds i64, ptr %.22289.i, i64 %.488.i
  %.499.i = load i64, ptr %.498.i, align 8, !noalias !1
  %.503.i = getelementptr inbounds i16, ptr %.47, i64 %.499.i
  %.504.i = load i16, ptr %.503.i, align 2, !noalias !1
  %.506.i = zext i16 %.504.i to i64
  %.508.i = mul nsw i64 %.13, %.506.i
  %.511.i = getelementptr inbounds i64, ptr %.17, i64 %.508.i
  %.527.i = getelementptr inbounds i64, ptr %.36, i64 %.499.i
  %.528.i = load i64, ptr %.527.i, align 8, !noalias !1
  %.6.i7 = and i64 %.528.i, 4294967295
  %.8.i9 = mul i64 %.6.i7, %.13
  %.9.i10 = lshr i64 %.8.i9, 32
  %.11.i11 = and i64 %.9.i10, 4294967288
  %.35.i = getelementptr inbounds nuw i64, ptr %.511.i, i64 %.11.i11
  tail call void @llvm.prefetch.p0(ptr %.35.i, i32 0, i32 3, i32 1), !noalias !4
  br label %B530.i

B530.i:                                           ; preds = %B374.if.i, %B406.i
  %.555.i = icmp slt i64 %.384.i.032, 0
  br i1 %.555.i, label %B779.i, label %B544.i

B544.i:                                           ; preds = %B530.i
  %.570.i = getelementptr inbounds nuw i64, ptr %.22289.i, i64 %.384.i.032
  %.571.i = load i64, ptr %.570.i, align 8, !noalias !1
  %.581.i = getelementptr inbounds i16, ptr %.47, i64 %.571.i
  %.582.i = load i16, ptr %.581.i, align 2, !noalias !1
  %.584.i = zext i16 %.582.i to i64
  %.586.i = mul nsw i64 %.13, %.584.i
  %.589.i = getelementptr inbounds i64, ptr %.17, i64 %.586.i
  %.599.i = getelementptr inbounds i64, ptr %.36, i64 %.571.i
  %.600.i = load i64, ptr %.599.i, align 8, !noalias !1
  %.6.i = and i64 %.600.i, 4294967295
  %.8.i = mul i64 %.6.i, %.13
  %.9.i = lshr i64 %.8.i, 32
  %.11.i6 = and i64 %.9.i, 4294967288
  %.54.i = insertelement <8 x i64> poison, i64 %.600.i, i64 0
  %.55.i = shufflevector <8 x i64> %.54.i, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %B42.i

B42.i:                                            ; preds = %B162.i, %B544.i
  %slot.2.0.i = phi i64 [ %.11.i6, %B544.i ], [ %.98..i, %B162.i ]
  %.52.i = getelementptr inbounds i64, ptr %.589.i, i64 %slot.2.0.i
  %.56.i = load <8 x i64>, ptr %.52.i, align 8, !noalias !7
  %.57.i = icmp eq <8 x i64> %.56.i, %.55.i
  %.69.i = icmp eq <8 x i64> %.56.i, zeroinitializer
  %.724445.i = or <8 x i1> %.57.i, %.69.i
  %.7244.i = bitcast <8 x i1> %.724445.i to i8
  %.77.not.i = icmp eq i8 %.7244.i, 0
  br i1 %.77.not.i, label %B162.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit

B162.i:                                           ; preds = %B42.i
  %.98.i = add nsw i64 %slot.2.0.i, 8
  %.101.i = icmp slt i64 %.98.i, %.13
  %.98..i = select i1 %.101.i, i64 %.98.i, i64 0
  %.124.i = icmp eq i64 %.98..i, %.11.i6
  br i1 %.124.i, label %B708.i, label %B42.i

_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B42.i
  %2 = tail call range(i8 0, 9) i8 @llvm.cttz.i8(i8 %.7244.i, i1 true)
  %.86.i = zext nneg i8 %2 to i64
  %.90.i = add nsw i64 %slot.2.0.i, %.86.i
  %.638.i = icmp slt i64 %.90.i, 0
  br i1 %.638.i, label %B708.i, label %B656.i

B656.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.662.i = getelementptr inbounds i64, ptr %.22289.i, i64 %new.2.1.i34
  store i64 %.571.i, ptr %.662.i, align 8, !noalias !1
  %.670.i = getelementptr inbounds nuw i64, ptr %.589.i, i64 %.90.i
  %.671.i = load i64, ptr %.670.i, align 8, !noalias !1
  %.673.i = icmp ne i64 %.671.i, %.600.i
  %.676.i = zext i1 %.673.i to i64
  %.677.i = add nsw i64 %new.2.1.i34, %.676.i
  store i64 %.600.i, ptr %.670.i, align 8, !noalias !1
  br label %B779.i

B708.i:                                           ; preds = %B779.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %B162.i
  %new.2.1.i26 = phi i64 [ %new.2.1.i34, %B162.i ], [ %new.2.1.i34, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ], [ %new.3.2.i, %B779.i ]
  %.444.i24 = phi i1 [ false, %B162.i ], [ false, %_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ], [ true, %B779.i ]
  %.786.i40.not = icmp slt i64 %new.2.1.i26, 1
  br i1 %.786.i40.not, label %B766.i, label %B738.if.i

B766.i:                                           ; preds = %B738.if.i, %B708.i
  br i1 %.444.i24, label %B140.i.backedge, label %_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29.exit

B140.i.backedge:                                  ; preds = %B330.i, %B766.i
  %.121.i = icmp slt i64 %.61.i.06, 2
  br i1 %.121.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29.exit, label %B142.if.i

B779.i:                                           ; preds = %B656.i, %B530.i
  %new.3.2.i = phi i64 [ %.677.i, %B656.i ], [ %new.2.1.i34, %B530.i ]
  %exitcond = icmp eq i64 %.384.i.032, %1
  br i1 %exitcond, label %B708.i, label %B374.if.i

B142.if.i:                                        ; preds = %entry, %B140.i.backedge
  %.58.i.07 = phi i64 [ %.134.i, %B140.i.backedge ], [ 0, %entry ]
  %.61.i.06 = phi i64 [ %.130.i, %B140.i.backedge ], [ %.95.i, %entry ]
  %.130.i = add nsw i64 %.61.i.06, -1
  %.134.i = add i64 %.58.i.07, 2048
  %.11.i = tail call i64 @llvm.smin.i64(i64 %.32, i64 range(i64 -9223372036854773760, -9223372036854775808) %.134.i)
  %.238.i = sub i64 %.11.i, %.58.i.07
  %.281.i27.not = icmp slt i64 %.238.i, 1
  br i1 %.281.i27.not, label %B330.i, label %B258.if.i

B258.if.i:                                        ; preds = %B142.if.i, %B258.if.i
  %count.2.1.i30 = phi i64 [ %.345.i, %B258.if.i ], [ 0, %B142.if.i ]
  %.228.i.029 = phi i64 [ %.290.i, %B258.if.i ], [ %.238.i, %B142.if.i ]
  %.225.i.028 = phi i64 [ %.294.i, %B258.if.i ], [ %.58.i.07, %B142.if.i ]
  %.290.i = add nsw i64 %.228.i.029, -1
  %.294.i = add i64 %.225.i.028, 1
  %.323.i = getelementptr inbounds nuw i64, ptr %.22289.i, i64 %count.2.1.i30
  store i64 %.225.i.028, ptr %.323.i, align 8, !noalias !1
  %.328.i = getelementptr inbounds i16, ptr %.47, i64 %.225.i.028
  %.329.i = load i16, ptr %.328.i, align 2, !noalias !1
  %.331.i = zext i16 %.329.i to i64
  %.332.i = icmp sle i64 %.24, %.331.i
  %.340.i = icmp sgt i64 %.28, %.331.i
  %.341.i = and i1 %.332.i, %.340.i
  %.344.i = zext i1 %.341.i to i64
  %.345.i = add nuw nsw i64 %count.2.1.i30, %.344.i
  %.281.i = icmp samesign ugt i64 %.228.i.029, 1
  br i1 %.281.i, label %B258.if.i, label %B330.i

B374.if.i:                                        ; preds = %B374.if.i.preheader, %B779.i
  %new.2.1.i34 = phi i64 [ %new.3.2.i, %B779.i ], [ 0, %B374.if.i.preheader ]
  %.384.i.032 = phi i64 [ %.457.i, %B779.i ], [ -24, %B374.if.i.preheader ]
  %.457.i = add nsw i64 %.384.i.032, 1
  %.488.i = add nsw i64 %.384.i.032, 24
  %.490.i = icmp slt i64 %.488.i, %count.2.1.i.lcssa
  br i1 %.490.i, label %B406.i, label %B530.i

B738.if.i:                                        ; preds = %B708.i, %B738.if.i
  %.730.i.041 = phi i64 [ %.799.i, %B738.if.i ], [ 0, %B708.i ]
  %.799.i = add nuw nsw i64 %.730.i.041, 1
  %.827.i = getelementptr inbounds nuw i64, ptr %.22289.i, i64 %.730.i.041
  %.828.i = load i64, ptr %.827.i, align 8, !noalias !1
  %.832.i = getelementptr inbounds i8, ptr %.58, i64 %.828.i
  store i8 1, ptr %.832.i, align 1, !noalias !1
  %exitcond47.not = icmp eq i64 %new.2.1.i26, %.799.i
  br i1 %exitcond47.not, label %B766.i, label %B738.if.i

_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29.exit: ; preds = %B766.i, %B140.i.backedge, %entry
  %.121.i.lcssa = phi i8 [ 1, %entry ], [ 0, %B766.i ], [ 1, %B140.i.backedge ]
  call void @llvm.lifetime.end.p0(ptr nonnull %.22289.i)
  store i8 %.121.i.lcssa, ptr %retptr, align 1
  ret void
}

; Function Attrs: mustprogress nocallback nofree nosync nounwind willreturn memory(argmem: readwrite, inaccessiblemem: readwrite)
declare void @llvm.prefetch.p0(ptr readonly captures(none), i32 immarg, i32 immarg, i32 immarg) #1

; Function Attrs: mustprogress nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smin.i64(i64, i64) #2

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, target_mem0: none, target_mem1: none)
define i64 @insert_visited-364addc0a910020a(i64 %.1) local_unnamed_addr #3 {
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
  %.37 = getelementptr i8, ptr %.4, i64 24
  %.39 = load i64, ptr %.37, align 4, !invariant.load !0
  %.40 = inttoptr i64 %.39 to ptr
  %.41 = getelementptr i8, ptr %.40, i64 16
  %.43 = load i64, ptr %.41, align 4, !invariant.load !0
  %.45 = getelementptr i8, ptr %.40, i64 32
  %.47 = load i64, ptr %.45, align 4, !invariant.load !0
  %.48 = inttoptr i64 %.47 to ptr
  %.51 = load i64, ptr %.48, align 4, !invariant.load !0
  %.53 = getelementptr i8, ptr %.4, i64 32
  %.55 = load i64, ptr %.53, align 4, !invariant.load !0
  %.56 = inttoptr i64 %.55 to ptr
  %.57 = getelementptr i8, ptr %.56, i64 16
  %.59 = load i64, ptr %.57, align 4, !invariant.load !0
  %.61 = getelementptr i8, ptr %.56, i64 32
  %.63 = load i64, ptr %.61, align 4, !invariant.load !0
  %.64 = inttoptr i64 %.63 to ptr
  %.67 = load i64, ptr %.64, align 4, !invariant.load !0
  %.69 = getelementptr i8, ptr %.4, i64 40
  %.71 = load i64, ptr %.69, align 4, !invariant.load !0
  %.72 = inttoptr i64 %.71 to ptr
  %.73 = getelementptr i8, ptr %.72, i64 16
  %.75 = load i64, ptr %.73, align 4, !invariant.load !0
  %.77 = getelementptr i8, ptr %.72, i64 32
  %.79 = load i64, ptr %.77, align 4, !invariant.load !0
  %.80 = inttoptr i64 %.79 to ptr
  %.83 = load i64, ptr %.80, align 4, !invariant.load !0
  %.95 = alloca [11 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.95, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.95, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.95, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.95, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.95, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.95, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.95, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.95, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.95, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.95, i64 80
  store i64 %.11, ptr %.95, align 8
  store i64 %.19, ptr %.fca.1.gep, align 8
  store i64 %.27, ptr %.fca.2.gep, align 8
  store i64 %.31, ptr %.fca.3.gep, align 8
  store i64 %.35, ptr %.fca.4.gep, align 8
  store i64 %.43, ptr %.fca.5.gep, align 8
  store i64 %.51, ptr %.fca.6.gep, align 8
  store i64 %.59, ptr %.fca.7.gep, align 8
  store i64 %.67, ptr %.fca.8.gep, align 8
  store i64 %.75, ptr %.fca.9.gep, align 8
  store i64 %.83, ptr %.fca.10.gep, align 8
  %.98 = alloca i64, align 8
  store i64 0, ptr %.98, align 8
  %.104 = ptrtoint ptr %.95 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v1B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.98, i64 %.104)
  %.106 = load i64, ptr %.98, align 8
  ret i64 %.106
}

; Function Attrs: nocallback nofree nosync nounwind speculatable willreturn memory(none)
declare i8 @llvm.cttz.i8(i8, i1 immarg) #4

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.start.p0(ptr captures(none)) #5

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.end.p0(ptr captures(none)) #5

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smax.i64(i64, i64) #6

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, target_mem0: none, target_mem1: none) }
attributes #1 = { mustprogress nocallback nofree nosync nounwind willreturn memory(argmem: readwrite, inaccessiblemem: readwrite) }
attributes #2 = { mustprogress nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }
attributes #3 = { nofree norecurse nosync nounwind memory(readwrite, target_mem0: none, target_mem1: none) }
attributes #4 = { nocallback nofree nosync nounwind speculatable willreturn memory(none) }
attributes #5 = { nocallback nofree nosync nounwind willreturn memory(argmem: readwrite) }
attributes #6 = { nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels7hashing14insert_visitedB2v2B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_202_29xx24Table_28uint64_2c_201_2924Table_28uint16_2c_201_2922Table_28bool_2c_201_29"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing13prefetch_slotB2v4B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels7hashing13prefetch_slotB2v4B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!7 = !{!8, !2}
!8 = distinct !{!8, !9, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!9 = distinct !{!9, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7look_upB2v6B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
