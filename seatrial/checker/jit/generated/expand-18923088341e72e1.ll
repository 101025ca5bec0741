; ModuleID = 'compile_kernel.<locals>.<lambda>'
source_filename = "<string>"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"

@_ZN08NumbaEnv8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v7B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand25cold_path__hash_renamingsB3v11B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29x24Table_28uint64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8tupleobj19getitem_literal_idx12_3clocals_3e24getitem_literal_idx_implB3v13B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE5TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Literal_5bint_5d_280_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8tupleobj19getitem_literal_idx12_3clocals_3e24getitem_literal_idx_implB3v14B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE5TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Literal_5bint_5d_281_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8tupleobj19getitem_literal_idx12_3clocals_3e24getitem_literal_idx_implB3v15B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE5TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Literal_5bint_5d_282_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand24cold_path__take_branchesB3v29B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx24Table_28uint64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels10candidates21cold_path_branches_ofB3v31B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand25cold_path__take_slow_pathB3v21B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx24Table_28uint64_2c_201_2924WorkItem85da2a813670749128KeySetArraysa6909465e50894e5 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv5numba7cpython8builtins6ol_max12_3clocals_3e4implB2v9B52c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAw4hWsFpNAA_3d_3dE15StarArgUniTupleIxLi2EE = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing8pack_keyB3v24B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAExx = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29 = common local_unnamed_addr global ptr null
@_ZN08NumbaEnv8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy = common local_unnamed_addr global ptr null

; Function Attrs: nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v7B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.words) unnamed_addr #0 {
entry:
  %.572.i213 = alloca { i64, i64, i64 }, align 8
  %.572.i = alloca { i64, i64, i64 }, align 8
  %.599.i = alloca i64, align 8
  %.730.i = alloca [2 x i64], align 8
  %.7 = inttoptr i64 %arg.words to ptr
  %.8 = getelementptr i8, ptr %.7, i64 544
  %.10 = load i64, ptr %.8, align 8, !invariant.load !0
  %.12 = getelementptr i8, ptr %.7, i64 552
  %.14 = load i64, ptr %.12, align 8, !invariant.load !0
  %.16 = getelementptr i8, ptr %.7, i64 536
  %.18 = load ptr, ptr %.16, align 8, !invariant.load !0
  %.19 = insertvalue { ptr, i64, i64 } undef, ptr %.18, 0
  %.20 = insertvalue { ptr, i64, i64 } %.19, i64 %.10, 1
  %.21 = insertvalue { ptr, i64, i64 } %.20, i64 %.14, 2
  %.22 = add i64 %arg.words, 560
  %.24 = getelementptr i8, ptr %.7, i64 640
  %.26 = load i64, ptr %.24, align 8, !invariant.load !0
  %.28 = getelementptr i8, ptr %.7, i64 648
  %.30 = load i64, ptr %.28, align 8, !invariant.load !0
  %.31 = add i64 %arg.words, 656
  %.32 = add i64 %arg.words, 720
  call void @llvm.lifetime.start.p0(ptr nonnull %.599.i)
  call void @llvm.lifetime.start.p0(ptr nonnull %.730.i)
  store i64 0, ptr %.599.i, align 8, !noalias !1
  %.fca.1.gep.i = getelementptr inbounds nuw i8, ptr %.730.i, i64 8
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %.730.i, i8 0, i64 16, i1 false)
  %.26.i = inttoptr i64 %.22 to ptr
  %.33.i = load ptr, ptr %.26.i, align 8, !invariant.load !0, !noalias !1
  %.43.i = getelementptr i8, ptr %.26.i, i64 64
  %.45.i = load ptr, ptr %.43.i, align 8, !invariant.load !0, !noalias !1
  %.75.i = getelementptr i8, ptr %.7, i64 496
  %.77.i = load i64, ptr %.75.i, align 8, !invariant.load !0, !noalias !1
  %.78.i = sub nsw i64 %.14, %.77.i
  %.85.i = getelementptr i8, ptr %.7, i64 360
  %.87.i = load i64, ptr %.85.i, align 8, !invariant.load !0, !noalias !1
  %.110.i = alloca i64, i64 %.87.i, align 8
  %.122.i = alloca i64, i64 %.78.i, align 8
  %.133.i = getelementptr i8, ptr %.7, i64 136
  %.135.i = load i64, ptr %.133.i, align 8, !invariant.load !0, !noalias !1
  %.205.i = getelementptr i8, ptr %.7, i64 64
  %.207.i = load i64, ptr %.205.i, align 8, !invariant.load !0, !noalias !1
  %.247.i = getelementptr i8, ptr %.7, i64 512
  %.249.i = load i64, ptr %.247.i, align 8, !invariant.load !0, !noalias !1
  %0 = tail call i64 @llvm.smin.i64(i64 %.78.i, i64 %.249.i)
  %.257.i574 = icmp slt i64 %.249.i, 0
  %"$phi390.0.2.0.i" = select i1 %.257.i574, i64 %.78.i, i64 %0
  %.328.i = sub i64 %.30, %.26
  %.372.i674.not = icmp slt i64 %.328.i, 1
  br i1 %.372.i674.not, label %_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B428.i.lr.ph

B428.i.lr.ph:                                     ; preds = %entry
  %.238.i = getelementptr i8, ptr %.7, i64 480
  %.240.i = load i64, ptr %.238.i, align 8, !invariant.load !0, !noalias !1
  %.158.i = shl nsw i64 %.135.i, 6
  %.178.i = srem i64 %.158.i, 5
  %.178.i.lobit = ashr i64 %.178.i, 63
  %invariant.op = add i64 %.240.i, %.178.i.lobit
  %.231.i = mul nsw i64 %.207.i, %.78.i
  %.177.i = sdiv i64 %.158.i, 5
  %.422.i = getelementptr inbounds nuw i8, ptr %.45.i, i64 8
  %.427.i = getelementptr inbounds nuw i8, ptr %.45.i, i64 56
  %.166.0.i = add i64 %.231.i, %.177.i
  %.241.i.reass = add i64 %.166.0.i, %invariant.op
  %.471.i = inttoptr i64 %.31 to ptr
  %.472.i = getelementptr i8, ptr %.471.i, i64 8
  %.474.i = load i64, ptr %.472.i, align 8, !invariant.load !0, !noalias !1
  %.538.fca.0.insert.i = insertvalue { ptr, i64, i64 } poison, ptr %.110.i, 0
  %.538.fca.1.insert.i = insertvalue { ptr, i64, i64 } %.538.fca.0.insert.i, i64 %.87.i, 1
  %.538.fca.2.insert.i = insertvalue { ptr, i64, i64 } %.538.fca.1.insert.i, i64 1, 2
  %.111.i593.not = icmp slt i64 %.77.i, 1
  %.159.i = getelementptr i8, ptr %.7, i64 344
  %.239.i = icmp slt i64 %.77.i, %.14
  %.317.i = getelementptr i8, ptr %.7, i64 384
  %.321.i = getelementptr i8, ptr %.7, i64 368
  %.562.i = getelementptr inbounds nuw i8, ptr %.110.i, i64 8
  %.581.i = icmp sgt i64 %.87.i, 2
  %.124.i17 = getelementptr i8, ptr %.7, i64 32
  %.132.i = getelementptr i8, ptr %.7, i64 24
  %.149.i = getelementptr i8, ptr %.7, i64 48
  %.69.i85 = getelementptr i8, ptr %.7, i64 72
  %.116.i102 = getelementptr i8, ptr %.7, i64 176
  %.120.i104 = getelementptr i8, ptr %.7, i64 160
  %.172.i124 = getelementptr i8, ptr %.7, i64 240
  %.22.i.i153 = getelementptr i8, ptr %.471.i, i64 32
  %.39.i.i156 = getelementptr i8, ptr %.471.i, i64 48
  %.90.i.i164 = getelementptr i8, ptr %.471.i, i64 16
  %.fca.1.gep.i173 = getelementptr inbounds nuw i8, ptr %.572.i, i64 8
  %.fca.2.gep.i174 = getelementptr inbounds nuw i8, ptr %.572.i, i64 16
  %.165.not.i404 = icmp eq i64 %.240.i, 0
  %.209.i406 = getelementptr i8, ptr %.7, i64 296
  %.439.i449 = getelementptr i8, ptr %.7, i64 96
  %.455.i = getelementptr i8, ptr %.7, i64 528
  %.488.i = getelementptr inbounds nuw i8, ptr %.45.i, i64 16
  %.499.i201 = getelementptr i8, ptr %.26.i, i64 48
  %.225.i = getelementptr i8, ptr %.7, i64 120
  %.371.i43 = getelementptr i8, ptr %.7, i64 504
  %.fca.1.gep.i214 = getelementptr inbounds nuw i8, ptr %.572.i213, i64 8
  %.fca.2.gep.i215 = getelementptr inbounds nuw i8, ptr %.572.i213, i64 16
  %.829.i = getelementptr inbounds nuw i8, ptr %.45.i, i64 24
  %.849.i = getelementptr inbounds nuw i8, ptr %.45.i, i64 32
  %1 = add i64 %.14, -1
  br label %B428.i

B428.i:                                           ; preds = %B428.i.lr.ph, %B1405.i
  %.318.i.0676 = phi i64 [ %.328.i, %B428.i.lr.ph ], [ %.381.i, %B1405.i ]
  %.315.i.0675 = phi i64 [ %.26, %B428.i.lr.ph ], [ %.385.i, %B1405.i ]
  %.381.i = add nsw i64 %.318.i.0676, -1
  %.385.i = add i64 %.315.i.0675, 1
  %.417.i = getelementptr inbounds i64, ptr %.33.i, i64 %.315.i.0675
  %.418.i = load i64, ptr %.417.i, align 8, !noalias !1
  %.423.i = load i64, ptr %.422.i, align 8, !noalias !1
  %.428.i = load i64, ptr %.427.i, align 8, !noalias !1
  %.11.i = call i64 @llvm.smax.i64(i64 %.428.i, i64 %.423.i)
  %.469.i = add nsw i64 %.241.i.reass, %.11.i
  %.483.i = icmp sgt i64 %.469.i, %.474.i
  br i1 %.483.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B588.i

B588.i:                                           ; preds = %B428.i
  %.528.i = mul nsw i64 %.418.i, %.14
  %.531.i = getelementptr inbounds i32, ptr %.18, i64 %.528.i
  %.534.i = insertvalue { ptr, i64, i64 } undef, ptr %.531.i, 0
  %.535.i = insertvalue { ptr, i64, i64 } %.534.i, i64 %.14, 1
  %.536.i = insertvalue { ptr, i64, i64 } %.535.i, i64 1, 2
  br i1 %.111.i593.not, label %B174.i, label %B86.if.i.lr.ph

B86.if.i.lr.ph:                                   ; preds = %B588.i
  %.161.i = load ptr, ptr %.159.i, align 8, !invariant.load !0, !noalias !4
  br label %B86.if.i

B174.i:                                           ; preds = %B86.if.i, %B588.i
  %secondary.3.0.i.lcssa = phi i64 [ 0, %B588.i ], [ %.194.i, %B86.if.i ]
  %primary.3.0.i.lcssa = phi i64 [ 0, %B588.i ], [ %.186.i, %B86.if.i ]
  br i1 %.239.i, label %B234.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit

B234.i:                                           ; preds = %B174.i
  %.294.i = getelementptr inbounds i32, ptr %.531.i, i64 %.77.i
  %.295.i = load i32, ptr %.294.i, align 4, !noalias !4
  %.299.i = icmp sgt i32 %.295.i, -1
  br i1 %.299.i, label %B258.i.preheader, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit

B258.i.preheader:                                 ; preds = %B234.i
  %.319.i = load i64, ptr %.317.i, align 8, !invariant.load !0, !noalias !4
  %.323.i = load ptr, ptr %.321.i, align 8, !invariant.load !0, !noalias !4
  br label %B258.i

B258.i:                                           ; preds = %B258.i.preheader, %B484.i
  %.309.i = phi i32 [ %.499.i, %B484.i ], [ %.295.i, %B258.i.preheader ]
  %bloom.2.0.i = phi i64 [ %.370.i, %B484.i ], [ -9223372036854775808, %B258.i.preheader ]
  %secondary.4.0.i = phi i64 [ %.356.i, %B484.i ], [ %secondary.3.0.i.lcssa, %B258.i.preheader ]
  %primary.4.0.i = phi i64 [ %.342.i, %B484.i ], [ %primary.3.0.i.lcssa, %B258.i.preheader ]
  %previous.2.0.i = phi i64 [ %.310.i, %B484.i ], [ -1, %B258.i.preheader ]
  %distinct.2.0.i = phi i64 [ %.424.i, %B484.i ], [ 0, %B258.i.preheader ]
  %end.2.0.i = phi i64 [ %.437.i, %B484.i ], [ %.77.i, %B258.i.preheader ]
  %.310.i = zext nneg i32 %.309.i to i64
  %.328.i4 = mul nsw i64 %.319.i, %.310.i
  %.331.i = getelementptr inbounds i64, ptr %.323.i, i64 %.328.i4
  %.340.i = load i64, ptr %.331.i, align 8, !noalias !4
  %.342.i = add i64 %.340.i, %primary.4.0.i
  %.353.i = getelementptr inbounds nuw i8, ptr %.331.i, i64 8
  %.354.i = load i64, ptr %.353.i, align 8, !noalias !4
  %.356.i = add i64 %.354.i, %secondary.4.0.i
  %.370.i = or i64 %.354.i, %bloom.2.0.i
  %.410.i = mul nsw i64 %.207.i, %.310.i
  %.415.i = getelementptr inbounds nuw i64, ptr %.122.i, i64 %distinct.2.0.i
  store i64 %.410.i, ptr %.415.i, align 8, !noalias !4
  %.418.i6 = icmp ne i64 %previous.2.0.i, %.310.i
  %.423.i7 = zext i1 %.418.i6 to i64
  %.424.i = add nuw nsw i64 %distinct.2.0.i, %.423.i7
  %exitcond691.not = icmp eq i64 %end.2.0.i, %1
  br i1 %exitcond691.not, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit, label %B484.i

B484.i:                                           ; preds = %B258.i
  %.437.i = add nsw i64 %end.2.0.i, 1
  %.498.i = getelementptr inbounds i32, ptr %.531.i, i64 %.437.i
  %.499.i = load i32, ptr %.498.i, align 4, !noalias !4
  %.503.i = icmp sgt i32 %.499.i, -1
  br i1 %.503.i, label %B258.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit

B86.if.i:                                         ; preds = %B86.if.i.lr.ph, %B86.if.i
  %primary.3.0.i597 = phi i64 [ 0, %B86.if.i.lr.ph ], [ %.186.i, %B86.if.i ]
  %secondary.3.0.i596 = phi i64 [ 0, %B86.if.i.lr.ph ], [ %.194.i, %B86.if.i ]
  %.53.i.0594 = phi i64 [ 0, %B86.if.i.lr.ph ], [ %.124.i, %B86.if.i ]
  %.124.i = add nuw nsw i64 %.53.i.0594, 1
  %.168.i = getelementptr inbounds nuw i32, ptr %.531.i, i64 %.53.i.0594
  %.169.i = load i32, ptr %.168.i, align 4, !noalias !4
  %.170.i = sext i32 %.169.i to i64
  %.172.i = mul nsw i64 %.87.i, %.170.i
  %.175.i = getelementptr inbounds i64, ptr %.161.i, i64 %.172.i
  %.184.i = load i64, ptr %.175.i, align 8, !noalias !4
  %.186.i = add i64 %.184.i, %primary.3.0.i597
  %.191.i = getelementptr inbounds nuw i8, ptr %.175.i, i64 8
  %.192.i = load i64, ptr %.191.i, align 8, !noalias !4
  %.194.i = add i64 %.192.i, %secondary.3.0.i596
  %exitcond.not = icmp eq i64 %.77.i, %.124.i
  br i1 %exitcond.not, label %B174.i, label %B86.if.i

_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit: ; preds = %B258.i, %B484.i, %B174.i, %B234.i
  %bloom.3.1.i = phi i64 [ -9223372036854775808, %B234.i ], [ -9223372036854775808, %B174.i ], [ %.370.i, %B484.i ], [ %.370.i, %B258.i ]
  %secondary.5.1.i = phi i64 [ %secondary.3.0.i.lcssa, %B234.i ], [ %secondary.3.0.i.lcssa, %B174.i ], [ %.356.i, %B484.i ], [ %.356.i, %B258.i ]
  %primary.5.1.i = phi i64 [ %primary.3.0.i.lcssa, %B234.i ], [ %primary.3.0.i.lcssa, %B174.i ], [ %.342.i, %B484.i ], [ %.342.i, %B258.i ]
  %distinct.3.1.i = phi i64 [ 0, %B234.i ], [ 0, %B174.i ], [ %.424.i, %B484.i ], [ %.424.i, %B258.i ]
  %end.3.1.i = phi i64 [ %.77.i, %B234.i ], [ %.77.i, %B174.i ], [ %.14, %B258.i ], [ %.437.i, %B484.i ]
  store i64 %primary.5.1.i, ptr %.110.i, align 8, !noalias !4
  store i64 %secondary.5.1.i, ptr %.562.i, align 8, !noalias !4
  %.576.i = sub nsw i64 %end.3.1.i, %.77.i
  %.580.i = and i64 %bloom.3.1.i, -4294967296
  br i1 %.581.i, label %B682.i, label %B732.i

B682.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit
  store i64 0, ptr %.599.i, align 8, !noalias !1
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__hash_renamingsB3v11B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29x24Table_28uint64_2c_201_29(ptr %.599.i, i64 %arg.words, { ptr, i64, i64 } %.536.i, i64 %.576.i, { ptr, i64, i64 } %.538.fca.2.insert.i)
  %.613.i = load i64, ptr %.599.i, align 8, !noalias !1
  %.643.i.pre = load i64, ptr %.110.i, align 8, !noalias !1
  %.648.i.pre = load i64, ptr %.562.i, align 8, !noalias !1
  br label %B732.i

B732.i:                                           ; preds = %B682.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit
  %.648.i = phi i64 [ %.648.i.pre, %B682.i ], [ %secondary.5.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit ]
  %.643.i = phi i64 [ %.643.i.pre, %B682.i ], [ %primary.5.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit ]
  %"$phi732.1.2.1.i" = phi i64 [ %.613.i, %B682.i ], [ 1, %_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29.exit ]
  %.638.i = sub nsw i64 %"$phi390.0.2.0.i", %.576.i
  %.126.i = load i64, ptr %.124.i17, align 8, !invariant.load !0, !noalias !7
  %.134.i = load ptr, ptr %.132.i, align 8, !invariant.load !0, !noalias !7
  %.151.i = load ptr, ptr %.149.i, align 8, !invariant.load !0, !noalias !7
  %.266.i666.not = icmp slt i64 %.126.i, 1
  br i1 %.266.i666.not, label %B1060.i.thread, label %B194.if.i.lr.ph

B1060.i.thread:                                   ; preds = %B732.i
  store i64 %.423.i, ptr %.422.i, align 8, !noalias !1
  %.830.i710 = load i64, ptr %.829.i, align 8, !noalias !1
  %.832.i711 = add nsw i64 %.830.i710, %"$phi732.1.2.1.i"
  store i64 %.832.i711, ptr %.829.i, align 8, !noalias !1
  br label %B1142.i

B194.if.i.lr.ph:                                  ; preds = %B732.i
  %.163.i = shl i64 %.418.i, 24
  %.530.not.i = icmp ne i64 %distinct.3.1.i, 0
  %.359.i42 = icmp eq i64 %.576.i, %.249.i
  br label %B194.if.i

B274.i:                                           ; preds = %B194.if.i
  %.23.i = load i64, ptr %.499.i201, align 8, !invariant.load !0, !noalias !10
  %.36.i = icmp sgt i64 %.23.i, 0
  %.52.i = load i64, ptr %.488.i, align 8, !noalias !10
  %not..36.i = xor i1 %.36.i, true
  %..i = zext i1 %not..36.i to i64
  br i1 %.111.i593.not, label %B382.i, label %B198.if.i.lr.ph

B198.if.i.lr.ph:                                  ; preds = %B274.i
  %.319.i26 = zext nneg i32 %.318.i20 to i64
  %.227.i = load ptr, ptr %.225.i, align 8, !invariant.load !0, !noalias !10
  %invariant.gep = getelementptr i64, ptr %.227.i, i64 %.319.i26
  br label %B198.if.i

B382.i:                                           ; preds = %B198.if.i, %B274.i
  %bits.4.0.i.lcssa = phi i64 [ 0, %B274.i ], [ %.255.i, %B198.if.i ]
  %sending.2.0.i.lcssa = phi i64 [ 0, %B274.i ], [ %.265.i53, %B198.if.i ]
  %exceeded.3.0.i.lcssa = phi i64 [ 0, %B274.i ], [ %.275.i55, %B198.if.i ]
  %.291.i = and i64 %exceeded.3.0.i.lcssa, -4294967297
  %.293.i = or i64 %.291.i, %.52.i
  store i64 %.293.i, ptr %.488.i, align 8, !noalias !10
  %.316.i = load i64, ptr %.455.i, align 8, !invariant.load !0, !noalias !10
  %.318.i40 = xor i64 %.52.i, -1
  %.321.i41 = and i64 %.316.i, %.318.i40
  %.322.not.i = icmp eq i64 %.321.i41, 0
  br i1 %.322.not.i, label %B470.i, label %B458.i

B458.i:                                           ; preds = %B382.i
  %.338.i = or i64 %sending.2.0.i.lcssa, %bits.4.0.i.lcssa
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit

B470.i:                                           ; preds = %B382.i
  br i1 %.359.i42, label %B492.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit

B492.i:                                           ; preds = %B470.i
  %.373.i44 = load i64, ptr %.371.i43, align 8, !invariant.load !0, !noalias !10
  %.376.not.i = icmp eq i64 %.373.i44, 0
  %brmerge.i = select i1 %.376.not.i, i1 true, i1 %.36.i
  br i1 %brmerge.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit, label %B510.i

B510.i:                                           ; preds = %B492.i
  %.393.not.i = icmp eq i64 %sending.2.0.i.lcssa, 0
  %.117.i45 = select i1 %.393.not.i, i64 0, i64 4294967296
  %.410.i46 = or i64 %.117.i45, %exceeded.3.0.i.lcssa
  %.418.i47 = xor i64 %sending.2.0.i.lcssa, -1
  %.422.i48 = and i64 %bits.4.0.i.lcssa, %.418.i47
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit

B198.if.i:                                        ; preds = %B198.if.i.lr.ph, %B198.if.i
  %exceeded.3.0.i633 = phi i64 [ 0, %B198.if.i.lr.ph ], [ %.275.i55, %B198.if.i ]
  %sending.2.0.i632 = phi i64 [ 0, %B198.if.i.lr.ph ], [ %.265.i53, %B198.if.i ]
  %bits.4.0.i631 = phi i64 [ 0, %B198.if.i.lr.ph ], [ %.255.i, %B198.if.i ]
  %.119.i.0629 = phi i64 [ 0, %B198.if.i.lr.ph ], [ %.190.i, %B198.if.i ]
  %.190.i = add nuw nsw i64 %.119.i.0629, 1
  %.234.i = getelementptr inbounds nuw i32, ptr %.531.i, i64 %.119.i.0629
  %.235.i = load i32, ptr %.234.i, align 4, !noalias !10
  %.236.i = sext i32 %.235.i to i64
  %.238.i51 = mul nsw i64 %.135.i, %.236.i
  %gep = getelementptr i64, ptr %invariant.gep, i64 %.238.i51
  %.252.i = getelementptr inbounds nuw i64, ptr %gep, i64 %..i
  %.253.i = load i64, ptr %.252.i, align 8, !noalias !10
  %.255.i = or i64 %.253.i, %bits.4.0.i631
  %.262.i = getelementptr inbounds nuw i8, ptr %gep, i64 24
  %.263.i = load i64, ptr %.262.i, align 8, !noalias !10
  %.265.i53 = or i64 %.263.i, %sending.2.0.i632
  %.272.i54 = getelementptr inbounds nuw i8, ptr %gep, i64 32
  %.273.i = load i64, ptr %.272.i54, align 8, !noalias !10
  %.275.i55 = or i64 %.273.i, %exceeded.3.0.i633
  %exitcond692.not = icmp eq i64 %.77.i, %.190.i
  br i1 %exitcond692.not, label %B382.i, label %B198.if.i

_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit: ; preds = %B458.i, %B470.i, %B492.i, %B510.i
  %exceeded.4.0.i = phi i64 [ %exceeded.3.0.i.lcssa, %B458.i ], [ %exceeded.3.0.i.lcssa, %B470.i ], [ %.410.i46, %B510.i ], [ %exceeded.3.0.i.lcssa, %B492.i ]
  %bits.5.0.i = phi i64 [ %.338.i, %B458.i ], [ %bits.4.0.i.lcssa, %B470.i ], [ %.422.i48, %B510.i ], [ %bits.4.0.i.lcssa, %B492.i ]
  %.439.i = lshr i64 %exceeded.4.0.i, 30
  %.118.i = and i64 %.439.i, 4
  %.400.i = sub nsw i64 0, %.329.i23
  %.401.i = and i64 %.400.i, 63
  %.402.i = shl i64 %bits.5.0.i, %.401.i
  %.405.i = sub nsw i64 %.324.i, %.329.i23
  %.406.i = and i64 %.405.i, 63
  %.407.i = lshr i64 %.402.i, %.406.i
  %.412.i = or i64 %.118.i, %flags.4.0.i670
  %.421.not.i = icmp eq i64 %.407.i, 0
  br i1 %.421.not.i, label %B576.i, label %B452.i.preheader

B452.i.preheader:                                 ; preds = %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit
  %.71.i = load ptr, ptr %.69.i85, align 8, !invariant.load !0, !noalias !13
  %.514.not.i318 = icmp eq i64 %.23.i, 0
  br label %B452.i

B452.i:                                           ; preds = %B452.i.preheader, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit
  %found.3.1.i = phi i64 [ %.437.i13.sroa.0.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ], [ %found.4.0.i669, %B452.i.preheader ]
  %bits.3.1.i = phi i64 [ %.474.i31, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ], [ %.407.i, %B452.i.preheader ]
  %flags.10.1.i = phi i64 [ %.437.i13.sroa.8.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ], [ %.412.i, %B452.i.preheader ]
  %.424.i28 = call range(i64 0, 65) i64 @llvm.cttz.i64(i64 %bits.3.1.i, i1 true)
  %.427.i29 = add nsw i64 %.424.i28, %.324.i
  %.429.i = add nsw i64 %.424.i28, %key.3.0.i671
  %.81.idx.i = mul nsw i64 %.427.i29, 88
  %.81.i = getelementptr inbounds i8, ptr %.71.i, i64 %.81.idx.i
  %.106.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 24
  %.107.i = load i64, ptr %.106.i, align 8, !noalias !13
  %.108.i = icmp eq i64 %.107.i, 0
  br i1 %.108.i, label %B114.i, label %B674.i

B114.i:                                           ; preds = %B452.i
  %.118.i62 = load i64, ptr %.116.i102, align 8, !invariant.load !0, !noalias !13
  %.122.i64 = load ptr, ptr %.120.i104, align 8, !invariant.load !0, !noalias !13
  %.129.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 32
  %.130.i = load i64, ptr %.129.i, align 8, !noalias !13
  %.134.i65 = getelementptr inbounds i32, ptr %.531.i, i64 %.130.i
  %.135.i66 = load i32, ptr %.134.i65, align 4, !noalias !13
  %.136.i = sext i32 %.135.i66 to i64
  %.142.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 40
  %.143.i = load i64, ptr %.142.i, align 8, !noalias !13
  %.149.i67 = mul nsw i64 %.118.i62, %.136.i
  %.152.i = getelementptr inbounds i32, ptr %.122.i64, i64 %.149.i67
  %.153.i = getelementptr inbounds i32, ptr %.152.i, i64 %.143.i
  %.154.i = load i32, ptr %.153.i, align 4, !noalias !13
  %.160.i = icmp sgt i32 %.154.i, -1
  br i1 %.160.i, label %B212.i, label %B644.i

B212.i:                                           ; preds = %B114.i
  %.155.i69 = zext nneg i32 %.154.i to i64
  %.174.i = load ptr, ptr %.172.i124, align 8, !invariant.load !0, !noalias !13
  %.184.idx.i = shl nuw nsw i64 %.155.i69, 5
  %.184.i71 = getelementptr inbounds nuw i8, ptr %.174.i, i64 %.184.idx.i
  %.198.i = getelementptr inbounds nuw i8, ptr %.184.i71, i64 16
  %.199.i = load i64, ptr %.198.i, align 8, !noalias !13
  %.203.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 72
  %.204.i = load i64, ptr %.203.i, align 8, !noalias !13
  %.205.i72 = add nsw i64 %.204.i, %.199.i
  %.207.not.i = icmp sgt i64 %.205.i72, %.638.i
  br i1 %.207.not.i, label %B674.i, label %B336.i

B336.i:                                           ; preds = %B212.i
  %.214.i = getelementptr inbounds nuw i8, ptr %.184.i71, i64 8
  %.215.i = load i64, ptr %.214.i, align 8, !noalias !13
  %.217.i = and i64 %.215.i, %.580.i
  %.223.i73 = getelementptr inbounds nuw i8, ptr %.184.i71, i64 24
  %.224.i = load i64, ptr %.223.i73, align 8, !noalias !13
  %.225.i74 = or i64 %.217.i, %.224.i
  %.226.not.i = icmp eq i64 %.225.i74, 0
  br i1 %.226.not.i, label %B396.i, label %B674.i

B396.i:                                           ; preds = %B336.i
  %.239.i75 = getelementptr inbounds nuw i8, ptr %.81.i, i64 56
  %.240.i76 = load i64, ptr %.239.i75, align 8, !noalias !13
  %.245.i = load i64, ptr %.184.i71, align 8, !noalias !13
  %.250.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 64
  %.251.i77 = load i64, ptr %.250.i, align 8, !noalias !13
  %.246.i = add i64 %.240.i76, %.643.i
  %.264.i = add i64 %.246.i, %.245.i
  %.261.i = add i64 %.215.i, %.648.i
  %.268.i = add i64 %.261.i, %.251.i77
  %.24.i.i = load ptr, ptr %.22.i.i153, align 8, !invariant.load !0, !noalias !16
  %.31.i.i = getelementptr inbounds i64, ptr %.24.i.i, i64 %found.3.1.i
  store i64 %.429.i, ptr %.31.i.i, align 8, !noalias !16
  %.41.i.i = load ptr, ptr %.39.i.i156, align 8, !invariant.load !0, !noalias !16
  %.46.i.i = trunc i64 %.427.i29 to i32
  %.49.i.i = getelementptr inbounds i32, ptr %.41.i.i, i64 %found.3.1.i
  store i32 %.46.i.i, ptr %.49.i.i, align 4, !noalias !16
  %spec.store.select.i.i = call i64 @llvm.umax.i64(i64 %.264.i, i64 1)
  %.60.i.i = lshr i64 %.268.i, 20
  %.72.i.i = load ptr, ptr %.471.i, align 8, !invariant.load !0, !noalias !16
  %.80.i.i = getelementptr inbounds i64, ptr %.72.i.i, i64 %found.3.1.i
  store i64 %spec.store.select.i.i, ptr %.80.i.i, align 8, !noalias !16
  %.92.i.i = load ptr, ptr %.90.i.i164, align 8, !invariant.load !0, !noalias !16
  %2 = trunc i64 %.60.i.i to i16
  %.99.i.i = and i16 %2, 4095
  %.102.i.i = getelementptr inbounds i16, ptr %.92.i.i, i64 %found.3.1.i
  store i16 %.99.i.i, ptr %.102.i.i, align 2, !noalias !16
  %.308.i78 = add nsw i64 %found.3.1.i, 1
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

B644.i:                                           ; preds = %B114.i
  %.340.i68 = icmp eq i32 %.154.i, -1
  br i1 %.340.i68, label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B674.i

B674.i:                                           ; preds = %B644.i, %B336.i, %B212.i, %B452.i
  call void @llvm.lifetime.start.p0(ptr nonnull %.572.i213)
  %.115.i226 = and i64 %flags.10.1.i, 1
  %.116.not.i227 = icmp eq i64 %.115.i226, 0
  br i1 %.116.not.i227, label %B140.i232, label %B88.i228

B88.i228:                                         ; preds = %B674.i
  %.121.i229 = getelementptr inbounds nuw i8, ptr %.81.i, i64 48
  %.122.i230 = load i64, ptr %.121.i229, align 8, !noalias !19
  %.123.i231 = icmp eq i64 %.122.i230, 2
  br i1 %.123.i231, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345, label %B140.i232

B140.i232:                                        ; preds = %B88.i228, %B674.i
  %.19.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 56
  %.20.i346 = load i64, ptr %.19.i, align 8, !noalias !22
  %.24.i = getelementptr inbounds nuw i8, ptr %.81.i, i64 64
  %.25.i = load i64, ptr %.24.i, align 8, !noalias !22
  %.29.i347 = getelementptr inbounds nuw i8, ptr %.81.i, i64 72
  %.30.i = load i64, ptr %.29.i347, align 8, !noalias !22
  %.56.i348 = icmp slt i64 %.107.i, 2
  br i1 %.56.i348, label %B306.i, label %B242.i337

B306.i:                                           ; preds = %B140.i232
  %.66.i = load i64, ptr %.116.i102, align 8, !invariant.load !0, !noalias !22
  %.70.i = load ptr, ptr %.120.i104, align 8, !invariant.load !0, !noalias !22
  %.77.i375 = getelementptr inbounds nuw i8, ptr %.81.i, i64 32
  %.78.i376 = load i64, ptr %.77.i375, align 8, !noalias !22
  %.82.i = getelementptr inbounds i32, ptr %.531.i, i64 %.78.i376
  %.83.i = load i32, ptr %.82.i, align 4, !noalias !22
  %.84.i = sext i32 %.83.i to i64
  %.88.i377 = getelementptr inbounds nuw i8, ptr %.81.i, i64 40
  %.89.i378 = load i64, ptr %.88.i377, align 8, !noalias !22
  %.95.i379 = mul nsw i64 %.66.i, %.84.i
  %.98.i = getelementptr inbounds i32, ptr %.70.i, i64 %.95.i379
  %.99.i380 = getelementptr inbounds i32, ptr %.98.i, i64 %.89.i378
  %.100.i = load i32, ptr %.99.i380, align 4, !noalias !22
  %.101.i = sext i32 %.100.i to i64
  %.123.i349 = load i64, ptr %.81.i, align 8, !noalias !22
  %.128.i = icmp sgt i32 %.100.i, -1
  br i1 %.128.i, label %B348.i351, label %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit

B348.i351:                                        ; preds = %B306.i
  br i1 %.165.not.i404, label %B390.i.preheader, label %B362.i353

B362.i353:                                        ; preds = %B348.i351
  %.211.i = load ptr, ptr %.209.i406, align 8, !invariant.load !0, !noalias !22
  %.218.i = getelementptr inbounds nuw i32, ptr %.211.i, i64 %.101.i
  %.219.i = load i32, ptr %.218.i, align 4, !noalias !22
  %.223.not.i = icmp eq i32 %.219.i, 0
  br i1 %.223.not.i, label %B390.i.preheader, label %B242.i337

B390.i.preheader:                                 ; preds = %B348.i351, %B362.i353
  %.253.i357 = load ptr, ptr %.172.i124, align 8, !invariant.load !0, !noalias !22
  %.353.i364 = getelementptr inbounds nuw i8, ptr %.81.i, i64 8
  %.354.i365 = load i64, ptr %.353.i364, align 8, !noalias !22
  %.263.idx.i637 = shl nuw nsw i64 %.101.i, 5
  %.263.i358638 = getelementptr inbounds nuw i8, ptr %.253.i357, i64 %.263.idx.i637
  %.276.i639 = load i64, ptr %.263.i358638, align 8, !noalias !22
  %.278.i640 = add i64 %.276.i639, %.20.i346
  %.287.i641 = getelementptr inbounds nuw i8, ptr %.263.i358638, i64 8
  %.288.i642 = load i64, ptr %.287.i641, align 8, !noalias !22
  %.290.i643 = add i64 %.288.i642, %.25.i
  %.299.i359644 = getelementptr inbounds nuw i8, ptr %.263.i358638, i64 16
  %.300.i645 = load i64, ptr %.299.i359644, align 8, !noalias !22
  %.302.i646 = add nsw i64 %.300.i645, %.30.i
  %.315.i360647 = getelementptr inbounds nuw i8, ptr %.263.i358638, i64 24
  %.316.i361648 = load i64, ptr %.315.i360647, align 8, !noalias !22
  %.330.i649 = and i64 %.288.i642, %bloom.3.1.i
  %.332.not.i650 = icmp ult i64 %.330.i649, 4294967296
  %.335.i651 = add nsw i64 %.302.i646, 281474976710656
  %spec.select.i363652 = select i1 %.332.not.i650, i64 %.302.i646, i64 %.335.i651
  %.344.i653 = add nsw i64 %.123.i349, 1
  %.356.i366654 = icmp eq i64 %.344.i653, %.354.i365
  br i1 %.356.i366654, label %B218.i246, label %B742.i.lr.ph

B742.i.lr.ph:                                     ; preds = %B390.i.preheader
  %.441.i = load ptr, ptr %.439.i449, align 8, !invariant.load !0, !noalias !22
  br label %B742.i

B742.i:                                           ; preds = %B742.i.lr.ph, %B945.i
  %.344.i661 = phi i64 [ %.344.i653, %B742.i.lr.ph ], [ %.344.i, %B945.i ]
  %spec.select.i363660 = phi i64 [ %spec.select.i363652, %B742.i.lr.ph ], [ %spec.select.i363, %B945.i ]
  %.318.i362659 = phi i64 [ %.316.i361648, %B742.i.lr.ph ], [ %.318.i362, %B945.i ]
  %.290.i658 = phi i64 [ %.290.i643, %B742.i.lr.ph ], [ %.290.i, %B945.i ]
  %.288.i657 = phi i64 [ %.288.i642, %B742.i.lr.ph ], [ %.288.i, %B945.i ]
  %.278.i656 = phi i64 [ %.278.i640, %B742.i.lr.ph ], [ %.278.i, %B945.i ]
  %bloom.2.0.i355655 = phi i64 [ %.580.i, %B742.i.lr.ph ], [ %.407.i367, %B945.i ]
  %.407.i367 = or i64 %.288.i657, %bloom.2.0.i355655
  %.459.idx.i = mul nsw i64 %.344.i661, 12
  %.459.i370 = getelementptr inbounds i8, ptr %.441.i, i64 %.459.idx.i
  %.461.i = load i32, ptr %.459.i370, align 4, !noalias !22
  %.462.i = sext i32 %.461.i to i64
  %.466.i = getelementptr inbounds i32, ptr %.531.i, i64 %.462.i
  %.467.i = load i32, ptr %.466.i, align 4, !noalias !22
  %.468.i = sext i32 %.467.i to i64
  %.500.i = getelementptr inbounds nuw i8, ptr %.459.i370, i64 8
  %.501.i371 = load i32, ptr %.500.i, align 4, !noalias !22
  %.502.i = sext i32 %.501.i371 to i64
  %.508.i = mul nsw i64 %.66.i, %.468.i
  %.511.i = getelementptr inbounds i32, ptr %.70.i, i64 %.508.i
  %.512.i = getelementptr inbounds i32, ptr %.511.i, i64 %.502.i
  %.513.i = load i32, ptr %.512.i, align 4, !noalias !22
  %.514.i = sext i32 %.513.i to i64
  %.522.i = icmp sgt i32 %.513.i, -1
  br i1 %.522.i, label %B900.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit

B900.i:                                           ; preds = %B742.i
  br i1 %.165.not.i404, label %B945.i, label %B916.i

B916.i:                                           ; preds = %B900.i
  %.544.i = load ptr, ptr %.209.i406, align 8, !invariant.load !0, !noalias !22
  %.551.i = getelementptr inbounds nuw i32, ptr %.544.i, i64 %.514.i
  %.552.i = load i32, ptr %.551.i, align 4, !noalias !22
  %.554.not.i = icmp eq i32 %.552.i, 0
  br i1 %.554.not.i, label %B945.i, label %B242.i337

B945.i:                                           ; preds = %B916.i, %B900.i
  %.263.idx.i = shl nuw nsw i64 %.514.i, 5
  %.263.i358 = getelementptr inbounds nuw i8, ptr %.253.i357, i64 %.263.idx.i
  %.276.i = load i64, ptr %.263.i358, align 8, !noalias !22
  %.278.i = add i64 %.276.i, %.278.i656
  %.287.i = getelementptr inbounds nuw i8, ptr %.263.i358, i64 8
  %.288.i = load i64, ptr %.287.i, align 8, !noalias !22
  %.290.i = add i64 %.288.i, %.290.i658
  %.299.i359 = getelementptr inbounds nuw i8, ptr %.263.i358, i64 16
  %.300.i = load i64, ptr %.299.i359, align 8, !noalias !22
  %.302.i = add nsw i64 %.300.i, %spec.select.i363660
  %.315.i360 = getelementptr inbounds nuw i8, ptr %.263.i358, i64 24
  %.316.i361 = load i64, ptr %.315.i360, align 8, !noalias !22
  %.318.i362 = or i64 %.316.i361, %.318.i362659
  %.330.i = and i64 %.288.i, %.407.i367
  %.332.not.i = icmp ult i64 %.330.i, 4294967296
  %.335.i = add nsw i64 %.302.i, 281474976710656
  %spec.select.i363 = select i1 %.332.not.i, i64 %.302.i, i64 %.335.i
  %.344.i = add nsw i64 %.344.i661, 1
  %.356.i366 = icmp eq i64 %.344.i, %.354.i365
  br i1 %.356.i366, label %B218.i246, label %B742.i

_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit: ; preds = %B742.i, %B306.i
  %.172.i207.sroa.0.0 = phi i64 [ %.101.i, %B306.i ], [ %.514.i, %B742.i ]
  %.224.i245 = icmp eq i64 %.172.i207.sroa.0.0, -1
  br i1 %.224.i245, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345, label %B242.i337

B218.i246:                                        ; preds = %B945.i, %B390.i.preheader
  %.278.i.lcssa = phi i64 [ %.278.i640, %B390.i.preheader ], [ %.278.i, %B945.i ]
  %.290.i.lcssa = phi i64 [ %.290.i643, %B390.i.preheader ], [ %.290.i, %B945.i ]
  %.318.i362.lcssa = phi i64 [ %.316.i361648, %B390.i.preheader ], [ %.318.i362, %B945.i ]
  %spec.select.i363.lcssa = phi i64 [ %spec.select.i363652, %B390.i.preheader ], [ %spec.select.i363, %B945.i ]
  %.293.not.i247 = icmp eq i64 %.318.i362.lcssa, 0
  br i1 %.293.not.i247, label %B242.i337, label %B256.i248

B242.i337:                                        ; preds = %B916.i, %B140.i232, %B362.i353, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit, %B218.i246
  %.172.i207.sroa.7.0509523 = phi i64 [ 0, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit ], [ %.278.i.lcssa, %B218.i246 ], [ 0, %B362.i353 ], [ 0, %B140.i232 ], [ 0, %B916.i ]
  %.172.i207.sroa.12.0510522 = phi i64 [ 0, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit ], [ %.290.i.lcssa, %B218.i246 ], [ 0, %B362.i353 ], [ 0, %B140.i232 ], [ 0, %B916.i ]
  %.172.i207.sroa.17.0511521 = phi i64 [ 281474976710656, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit ], [ %spec.select.i363.lcssa, %B218.i246 ], [ 281474976710656, %B362.i353 ], [ 281474976710656, %B140.i232 ], [ 281474976710656, %B916.i ]
  %.281.i338 = add i64 %.172.i207.sroa.12.0510522, %.648.i
  %.274.i339 = add i64 %.172.i207.sroa.7.0509523, %.643.i
  %.309.i340 = icmp sgt i64 %.172.i207.sroa.17.0511521, %.638.i
  br i1 %.309.i340, label %B256.i248, label %B794.i279

B256.i248:                                        ; preds = %B242.i337, %B218.i246
  %.172.i207.sroa.17.0511520 = phi i64 [ %.172.i207.sroa.17.0511521, %B242.i337 ], [ %spec.select.i363.lcssa, %B218.i246 ]
  %.172.i207.sroa.22.0512518 = phi i64 [ 0, %B242.i337 ], [ %.318.i362.lcssa, %B218.i246 ]
  %.325.i249 = add nsw i64 %.172.i207.sroa.17.0511520, %.576.i
  %.332.i250 = icmp slt i64 %.325.i249, 281474976710656
  br i1 %.332.i250, label %B306.else.if.i327, label %B380.i254

B380.i254:                                        ; preds = %B256.i248
  %.459.i257 = or i64 %.172.i207.sroa.22.0512518, %.316.i
  br label %B398.i258

B398.i258:                                        ; preds = %B306.else.if.i327, %B380.i254
  %.438.i253532 = phi i64 [ %.172.i207.sroa.22.0512518, %B380.i254 ], [ %.438.i253531, %B306.else.if.i327 ]
  %"$phi398.0.2.0.i259" = phi i64 [ %.459.i257, %B380.i254 ], [ %.438.i253531, %B306.else.if.i327 ]
  %.470.not.i260 = icmp eq i64 %.438.i253532, 0
  br i1 %.470.not.i260, label %B568.i270, label %B404.i261

B404.i261:                                        ; preds = %B398.i258
  %.489.i266 = load i64, ptr %.488.i, align 8, !noalias !19
  %.490.i267 = xor i64 %.489.i266, -1
  %.492.i268 = and i64 %"$phi398.0.2.0.i259", %.490.i267
  %.495.not.i269 = icmp eq i64 %.492.i268, 0
  %or.cond = select i1 %.495.not.i269, i1 %.514.not.i318, i1 false
  br i1 %or.cond, label %B488.i319, label %B568.i270

B488.i319:                                        ; preds = %B404.i261
  %.539.i320 = getelementptr inbounds nuw i8, ptr %.81.i, i64 80
  %.540.i321 = load i64, ptr %.539.i320, align 8, !noalias !19
  %.541.i322 = shl nsw i64 %.540.i321, 2
  %.549.i323 = getelementptr inbounds nuw i8, ptr %.81.i, i64 48
  %.550.i324 = load i64, ptr %.549.i323, align 8, !noalias !19
  %3 = or i64 %.550.i324, %.541.i322
  %.553.i325 = or i64 %3, %flags.10.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345

B568.i270:                                        ; preds = %B404.i261, %B398.i258
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(24) %.572.i213, i8 0, i64 24, i1 false)
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__take_slow_pathB3v21B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx24Table_28uint64_2c_201_2924WorkItem85da2a813670749128KeySetArraysa6909465e50894e5(ptr %.572.i213, i64 %arg.words, { ptr, i64, i64 } %.21, i64 %.418.i, i64 range(i64 -2147483648, 2147483711) %.427.i29, i64 %.576.i, { ptr, i64, i64 } %.538.fca.2.insert.i, i64 %.22, i64 %.32)
  %.586.fca.0.load.i272 = load i64, ptr %.572.i213, align 8, !noalias !19
  %.586.fca.1.load.i273 = load i64, ptr %.fca.1.gep.i214, align 8, !noalias !19
  %.586.fca.2.load.i274 = load i64, ptr %.fca.2.gep.i215, align 8, !noalias !19
  switch i64 %.586.fca.0.load.i272, label %B756.i311 [
    i64 4, label %B642.i303
    i64 0, label %B794.i279
    i64 -1, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345
  ]

B642.i303:                                        ; preds = %B568.i270
  %.643.i304 = getelementptr inbounds nuw i8, ptr %.81.i, i64 80
  %.644.i305 = load i64, ptr %.643.i304, align 8, !noalias !19
  %.645.i306 = shl nsw i64 %.644.i305, 2
  %.653.i307 = getelementptr inbounds nuw i8, ptr %.81.i, i64 48
  %.654.i308 = load i64, ptr %.653.i307, align 8, !noalias !19
  %4 = or i64 %.654.i308, %.645.i306
  %.657.i309 = or i64 %4, %flags.10.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345

B756.i311:                                        ; preds = %B568.i270
  %.714.i312 = getelementptr inbounds nuw i8, ptr %.81.i, i64 48
  %.715.i313 = load i64, ptr %.714.i312, align 8, !noalias !19
  %.719.i314 = or i64 %.715.i313, %.586.fca.0.load.i272
  %5 = or i64 %.719.i314, %flags.10.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345

B794.i279:                                        ; preds = %B568.i270, %B242.i337
  %primary.3.1.i280 = phi i64 [ %.586.fca.1.load.i273, %B568.i270 ], [ %.274.i339, %B242.i337 ]
  %secondary.3.1.i281 = phi i64 [ %.586.fca.2.load.i274, %B568.i270 ], [ %.281.i338, %B242.i337 ]
  %.24.i.i284 = load ptr, ptr %.22.i.i153, align 8, !invariant.load !0, !noalias !25
  %.31.i.i285 = getelementptr inbounds i64, ptr %.24.i.i284, i64 %found.3.1.i
  store i64 %.429.i, ptr %.31.i.i285, align 8, !noalias !25
  %.41.i.i287 = load ptr, ptr %.39.i.i156, align 8, !invariant.load !0, !noalias !25
  %.46.i.i288 = trunc i64 %.427.i29 to i32
  %.49.i.i289 = getelementptr inbounds i32, ptr %.41.i.i287, i64 %found.3.1.i
  store i32 %.46.i.i288, ptr %.49.i.i289, align 4, !noalias !25
  %spec.store.select.i.i290 = call i64 @llvm.umax.i64(i64 %primary.3.1.i280, i64 1)
  %.60.i.i291 = lshr i64 %secondary.3.1.i281, 20
  %.72.i.i292 = load ptr, ptr %.471.i, align 8, !invariant.load !0, !noalias !25
  %.80.i.i293 = getelementptr inbounds i64, ptr %.72.i.i292, i64 %found.3.1.i
  store i64 %spec.store.select.i.i290, ptr %.80.i.i293, align 8, !noalias !25
  %.92.i.i295 = load ptr, ptr %.90.i.i164, align 8, !invariant.load !0, !noalias !25
  %6 = trunc i64 %.60.i.i291 to i16
  %.99.i.i296 = and i16 %6, 4095
  %.102.i.i297 = getelementptr inbounds i16, ptr %.92.i.i295, i64 %found.3.1.i
  store i16 %.99.i.i296, ptr %.102.i.i297, align 2, !noalias !25
  %.801.i298 = add nsw i64 %found.3.1.i, 1
  %.807.i299 = getelementptr inbounds nuw i8, ptr %.81.i, i64 48
  %.808.i300 = load i64, ptr %.807.i299, align 8, !noalias !19
  %.812.i301 = or i64 %.808.i300, %flags.10.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345

B306.else.if.i327:                                ; preds = %B256.i248
  %.364.0.i331 = and i64 %.325.i249, 4294967295
  %narrow573 = icmp ult i64 %.249.i, %.364.0.i331
  %"$phi362.2.3.0.i252.ph" = zext i1 %narrow573 to i64
  %.438.i253531 = or i64 %.172.i207.sroa.22.0512518, %"$phi362.2.3.0.i252.ph"
  br label %B398.i258

_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345: ; preds = %B568.i270, %B756.i311, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit, %B88.i228, %B488.i319, %B642.i303, %B794.i279
  %.390.i.sroa.11.0 = phi i64 [ %flags.10.1.i, %B88.i228 ], [ %flags.10.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit ], [ %.657.i309, %B642.i303 ], [ %.812.i301, %B794.i279 ], [ %.553.i325, %B488.i319 ], [ %5, %B756.i311 ], [ %flags.10.1.i, %B568.i270 ]
  %.390.i.sroa.0.0 = phi i64 [ %found.3.1.i, %B88.i228 ], [ %found.3.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit ], [ %found.3.1.i, %B642.i303 ], [ %.801.i298, %B794.i279 ], [ %found.3.1.i, %B488.i319 ], [ %found.3.1.i, %B756.i311 ], [ %found.3.1.i, %B568.i270 ]
  call void @llvm.lifetime.end.p0(ptr nonnull %.572.i213)
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit: ; preds = %B644.i, %B396.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345
  %.437.i13.sroa.8.0 = phi i64 [ %.390.i.sroa.11.0, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345 ], [ %flags.10.1.i, %B396.i ], [ %flags.10.1.i, %B644.i ]
  %.437.i13.sroa.0.0 = phi i64 [ %.390.i.sroa.0.0, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit345 ], [ %.308.i78, %B396.i ], [ %found.3.1.i, %B644.i ]
  %.472.i30 = add i64 %bits.3.1.i, -1
  %.474.i31 = and i64 %.472.i30, %bits.3.1.i
  %.477.not.i = icmp eq i64 %.474.i31, 0
  br i1 %.477.not.i, label %B576.i, label %B452.i

B576.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit
  %found.6.2.i = phi i64 [ %found.4.0.i669, %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit ], [ %.437.i13.sroa.0.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ]
  %flags.6.2.i = phi i64 [ %.412.i, %_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491.exit ], [ %.437.i13.sroa.8.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ]
  %.499.i32 = sub i64 %key.3.0.i671, %.324.i
  %.505.i = add i64 %.499.i32, %.329.i23
  br label %B779.i

B594.i:                                           ; preds = %B194.if.i
  %.571.i = icmp slt i32 %.323.i21, %.328.i22
  %or.cond.i25 = select i1 %.530.not.i, i1 %.571.i, i1 false
  br i1 %or.cond.i25, label %B614.i, label %B779.i

B614.i:                                           ; preds = %B594.i, %B722.i
  %found.9.1.i = phi i64 [ %found.8.2.i, %B722.i ], [ %found.4.0.i669, %B594.i ]
  %flags.9.1.i = phi i64 [ %flags.8.2.i, %B722.i ], [ %flags.4.0.i670, %B594.i ]
  %key.7.1.i = phi i64 [ %key.6.2.i, %B722.i ], [ %key.3.0.i671, %B594.i ]
  %first.2.1.i = phi i64 [ %spec.select.i, %B722.i ], [ %.324.i, %B594.i ]
  %i.4.1.i = phi i64 [ %spec.select354.i, %B722.i ], [ 0, %B594.i ]
  %.600.i = getelementptr inbounds i64, ptr %.122.i, i64 %i.4.1.i
  %.601.i = load i64, ptr %.600.i, align 8, !noalias !7
  %7 = getelementptr i32, ptr %.151.i, i64 %.601.i
  %.607.i = getelementptr i32, ptr %7, i64 %first.2.1.i
  %.608.i = load i32, ptr %.607.i, align 4, !noalias !7
  %.614.i = icmp sgt i32 %.608.i, -1
  br i1 %.614.i, label %B660.i, label %B722.i

B660.i:                                           ; preds = %B614.i
  %.609.i = zext nneg i32 %.608.i to i64
  %.71.i86 = load ptr, ptr %.69.i85, align 8, !invariant.load !0, !noalias !28
  %.81.idx.i87 = mul nuw nsw i64 %.609.i, 88
  %.81.i88 = getelementptr inbounds nuw i8, ptr %.71.i86, i64 %.81.idx.i87
  %.106.i89 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 24
  %.107.i90 = load i64, ptr %.106.i89, align 8, !noalias !28
  %.108.i91 = icmp eq i64 %.107.i90, 0
  br i1 %.108.i91, label %B114.i97, label %B674.i92

B114.i97:                                         ; preds = %B660.i
  %.118.i103 = load i64, ptr %.116.i102, align 8, !invariant.load !0, !noalias !28
  %.122.i105 = load ptr, ptr %.120.i104, align 8, !invariant.load !0, !noalias !28
  %.129.i106 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 32
  %.130.i107 = load i64, ptr %.129.i106, align 8, !noalias !28
  %.134.i108 = getelementptr inbounds i32, ptr %.531.i, i64 %.130.i107
  %.135.i109 = load i32, ptr %.134.i108, align 4, !noalias !28
  %.136.i110 = sext i32 %.135.i109 to i64
  %.142.i111 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 40
  %.143.i112 = load i64, ptr %.142.i111, align 8, !noalias !28
  %.149.i113 = mul nsw i64 %.118.i103, %.136.i110
  %.152.i114 = getelementptr inbounds i32, ptr %.122.i105, i64 %.149.i113
  %.153.i115 = getelementptr inbounds i32, ptr %.152.i114, i64 %.143.i112
  %.154.i116 = load i32, ptr %.153.i115, align 4, !noalias !28
  %.160.i117 = icmp sgt i32 %.154.i116, -1
  br i1 %.160.i117, label %B212.i122, label %B644.i118

B212.i122:                                        ; preds = %B114.i97
  %.155.i123 = zext nneg i32 %.154.i116 to i64
  %.174.i125 = load ptr, ptr %.172.i124, align 8, !invariant.load !0, !noalias !28
  %.184.idx.i126 = shl nuw nsw i64 %.155.i123, 5
  %.184.i127 = getelementptr inbounds nuw i8, ptr %.174.i125, i64 %.184.idx.i126
  %.198.i128 = getelementptr inbounds nuw i8, ptr %.184.i127, i64 16
  %.199.i129 = load i64, ptr %.198.i128, align 8, !noalias !28
  %.203.i130 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 72
  %.204.i131 = load i64, ptr %.203.i130, align 8, !noalias !28
  %.205.i132 = add nsw i64 %.204.i131, %.199.i129
  %.207.not.i133 = icmp sgt i64 %.205.i132, %.638.i
  br i1 %.207.not.i133, label %B674.i92, label %B336.i134

B336.i134:                                        ; preds = %B212.i122
  %.214.i135 = getelementptr inbounds nuw i8, ptr %.184.i127, i64 8
  %.215.i136 = load i64, ptr %.214.i135, align 8, !noalias !28
  %.217.i137 = and i64 %.215.i136, %.580.i
  %.223.i138 = getelementptr inbounds nuw i8, ptr %.184.i127, i64 24
  %.224.i139 = load i64, ptr %.223.i138, align 8, !noalias !28
  %.225.i140 = or i64 %.217.i137, %.224.i139
  %.226.not.i141 = icmp eq i64 %.225.i140, 0
  br i1 %.226.not.i141, label %B396.i142, label %B674.i92

B396.i142:                                        ; preds = %B336.i134
  %.239.i143 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 56
  %.240.i144 = load i64, ptr %.239.i143, align 8, !noalias !28
  %.245.i145 = load i64, ptr %.184.i127, align 8, !noalias !28
  %.250.i147 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 64
  %.251.i148 = load i64, ptr %.250.i147, align 8, !noalias !28
  %.246.i146 = add i64 %.240.i144, %.643.i
  %.264.i150 = add i64 %.246.i146, %.245.i145
  %.261.i149 = add i64 %.215.i136, %.648.i
  %.268.i151 = add i64 %.261.i149, %.251.i148
  %.24.i.i154 = load ptr, ptr %.22.i.i153, align 8, !invariant.load !0, !noalias !31
  %.31.i.i155 = getelementptr inbounds i64, ptr %.24.i.i154, i64 %found.9.1.i
  store i64 %key.7.1.i, ptr %.31.i.i155, align 8, !noalias !31
  %.41.i.i157 = load ptr, ptr %.39.i.i156, align 8, !invariant.load !0, !noalias !31
  %.49.i.i159 = getelementptr inbounds i32, ptr %.41.i.i157, i64 %found.9.1.i
  store i32 %.608.i, ptr %.49.i.i159, align 4, !noalias !31
  %spec.store.select.i.i160 = call i64 @llvm.umax.i64(i64 %.264.i150, i64 1)
  %.60.i.i161 = lshr i64 %.268.i151, 20
  %.72.i.i162 = load ptr, ptr %.471.i, align 8, !invariant.load !0, !noalias !31
  %.80.i.i163 = getelementptr inbounds i64, ptr %.72.i.i162, i64 %found.9.1.i
  store i64 %spec.store.select.i.i160, ptr %.80.i.i163, align 8, !noalias !31
  %.92.i.i165 = load ptr, ptr %.90.i.i164, align 8, !invariant.load !0, !noalias !31
  %8 = trunc i64 %.60.i.i161 to i16
  %.99.i.i166 = and i16 %8, 4095
  %.102.i.i167 = getelementptr inbounds i16, ptr %.92.i.i165, i64 %found.9.1.i
  store i16 %.99.i.i166, ptr %.102.i.i167, align 2, !noalias !31
  %.308.i168 = add nsw i64 %found.9.1.i, 1
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170

B644.i118:                                        ; preds = %B114.i97
  %.340.i119 = icmp eq i32 %.154.i116, -1
  br i1 %.340.i119, label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170, label %B674.i92

B674.i92:                                         ; preds = %B644.i118, %B336.i134, %B212.i122, %B660.i
  call void @llvm.lifetime.start.p0(ptr nonnull %.572.i)
  %.115.i = and i64 %flags.9.1.i, 1
  %.116.not.i = icmp eq i64 %.115.i, 0
  br i1 %.116.not.i, label %B140.i, label %B88.i

B88.i:                                            ; preds = %B674.i92
  %.121.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 48
  %.122.i179 = load i64, ptr %.121.i, align 8, !noalias !34
  %.123.i180 = icmp eq i64 %.122.i179, 2
  br i1 %.123.i180, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B140.i

B140.i:                                           ; preds = %B88.i, %B674.i92
  %.19.i381 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 56
  %.20.i382 = load i64, ptr %.19.i381, align 8, !noalias !37
  %.24.i383 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 64
  %.25.i384 = load i64, ptr %.24.i383, align 8, !noalias !37
  %.29.i385 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 72
  %.30.i386 = load i64, ptr %.29.i385, align 8, !noalias !37
  %.56.i389 = icmp slt i64 %.107.i90, 2
  br i1 %.56.i389, label %B306.i390, label %B242.i

B306.i390:                                        ; preds = %B140.i
  %.66.i483 = load i64, ptr %.116.i102, align 8, !invariant.load !0, !noalias !37
  %.70.i485 = load ptr, ptr %.120.i104, align 8, !invariant.load !0, !noalias !37
  %.77.i486 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 32
  %.78.i487 = load i64, ptr %.77.i486, align 8, !noalias !37
  %.82.i488 = getelementptr inbounds i32, ptr %.531.i, i64 %.78.i487
  %.83.i489 = load i32, ptr %.82.i488, align 4, !noalias !37
  %.84.i490 = sext i32 %.83.i489 to i64
  %.88.i491 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 40
  %.89.i492 = load i64, ptr %.88.i491, align 8, !noalias !37
  %.95.i493 = mul nsw i64 %.66.i483, %.84.i490
  %.98.i494 = getelementptr inbounds i32, ptr %.70.i485, i64 %.95.i493
  %.99.i495 = getelementptr inbounds i32, ptr %.98.i494, i64 %.89.i492
  %.100.i496 = load i32, ptr %.99.i495, align 4, !noalias !37
  %.101.i497 = sext i32 %.100.i496 to i64
  %.123.i392 = load i64, ptr %.81.i88, align 8, !noalias !37
  %.128.i393 = icmp sgt i32 %.100.i496, -1
  br i1 %.128.i393, label %B348.i400, label %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498

B348.i400:                                        ; preds = %B306.i390
  br i1 %.165.not.i404, label %B390.i411.preheader, label %B362.i405

B362.i405:                                        ; preds = %B348.i400
  %.211.i407 = load ptr, ptr %.209.i406, align 8, !invariant.load !0, !noalias !37
  %.218.i408 = getelementptr inbounds nuw i32, ptr %.211.i407, i64 %.101.i497
  %.219.i409 = load i32, ptr %.218.i408, align 4, !noalias !37
  %.223.not.i410 = icmp eq i32 %.219.i409, 0
  br i1 %.223.not.i410, label %B390.i411.preheader, label %B242.i

B390.i411.preheader:                              ; preds = %B348.i400, %B362.i405
  %.253.i420 = load ptr, ptr %.172.i124, align 8, !invariant.load !0, !noalias !37
  %.353.i439 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 8
  %.354.i440 = load i64, ptr %.353.i439, align 8, !noalias !37
  %.263.idx.i421599 = shl nuw nsw i64 %.101.i497, 5
  %.263.i422600 = getelementptr inbounds nuw i8, ptr %.253.i420, i64 %.263.idx.i421599
  %.276.i423601 = load i64, ptr %.263.i422600, align 8, !noalias !37
  %.278.i424602 = add i64 %.276.i423601, %.20.i382
  %.287.i425603 = getelementptr inbounds nuw i8, ptr %.263.i422600, i64 8
  %.288.i426604 = load i64, ptr %.287.i425603, align 8, !noalias !37
  %.290.i427605 = add i64 %.288.i426604, %.25.i384
  %.299.i428606 = getelementptr inbounds nuw i8, ptr %.263.i422600, i64 16
  %.300.i429607 = load i64, ptr %.299.i428606, align 8, !noalias !37
  %.302.i430608 = add nsw i64 %.300.i429607, %.30.i386
  %.315.i431609 = getelementptr inbounds nuw i8, ptr %.263.i422600, i64 24
  %.316.i432610 = load i64, ptr %.315.i431609, align 8, !noalias !37
  %.330.i434611 = and i64 %.288.i426604, %bloom.3.1.i
  %.332.not.i435612 = icmp ult i64 %.330.i434611, 4294967296
  %.335.i436613 = add nsw i64 %.302.i430608, 281474976710656
  %spec.select.i437614 = select i1 %.332.not.i435612, i64 %.302.i430608, i64 %.335.i436613
  %.344.i438615 = add nsw i64 %.123.i392, 1
  %.356.i441616 = icmp eq i64 %.344.i438615, %.354.i440
  br i1 %.356.i441616, label %B218.i, label %B742.i442.lr.ph

B742.i442.lr.ph:                                  ; preds = %B390.i411.preheader
  %.441.i450 = load ptr, ptr %.439.i449, align 8, !invariant.load !0, !noalias !37
  br label %B742.i442

B742.i442:                                        ; preds = %B742.i442.lr.ph, %B945.i474
  %.344.i438623 = phi i64 [ %.344.i438615, %B742.i442.lr.ph ], [ %.344.i438, %B945.i474 ]
  %spec.select.i437622 = phi i64 [ %spec.select.i437614, %B742.i442.lr.ph ], [ %spec.select.i437, %B945.i474 ]
  %.318.i433621 = phi i64 [ %.316.i432610, %B742.i442.lr.ph ], [ %.318.i433, %B945.i474 ]
  %.290.i427620 = phi i64 [ %.290.i427605, %B742.i442.lr.ph ], [ %.290.i427, %B945.i474 ]
  %.288.i426619 = phi i64 [ %.288.i426604, %B742.i442.lr.ph ], [ %.288.i426, %B945.i474 ]
  %.278.i424618 = phi i64 [ %.278.i424602, %B742.i442.lr.ph ], [ %.278.i424, %B945.i474 ]
  %bloom.2.0.i412617 = phi i64 [ %.580.i, %B742.i442.lr.ph ], [ %.407.i444, %B945.i474 ]
  %.407.i444 = or i64 %.288.i426619, %bloom.2.0.i412617
  %.459.idx.i451 = mul nsw i64 %.344.i438623, 12
  %.459.i452 = getelementptr inbounds i8, ptr %.441.i450, i64 %.459.idx.i451
  %.461.i453 = load i32, ptr %.459.i452, align 4, !noalias !37
  %.462.i454 = sext i32 %.461.i453 to i64
  %.466.i455 = getelementptr inbounds i32, ptr %.531.i, i64 %.462.i454
  %.467.i456 = load i32, ptr %.466.i455, align 4, !noalias !37
  %.468.i457 = sext i32 %.467.i456 to i64
  %.500.i458 = getelementptr inbounds nuw i8, ptr %.459.i452, i64 8
  %.501.i459 = load i32, ptr %.500.i458, align 4, !noalias !37
  %.502.i460 = sext i32 %.501.i459 to i64
  %.508.i461 = mul nsw i64 %.66.i483, %.468.i457
  %.511.i462 = getelementptr inbounds i32, ptr %.70.i485, i64 %.508.i461
  %.512.i463 = getelementptr inbounds i32, ptr %.511.i462, i64 %.502.i460
  %.513.i464 = load i32, ptr %.512.i463, align 4, !noalias !37
  %.514.i465 = sext i32 %.513.i464 to i64
  %.522.i466 = icmp sgt i32 %.513.i464, -1
  br i1 %.522.i466, label %B900.i467, label %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498

B900.i467:                                        ; preds = %B742.i442
  br i1 %.165.not.i404, label %B945.i474, label %B916.i468

B916.i468:                                        ; preds = %B900.i467
  %.544.i470 = load ptr, ptr %.209.i406, align 8, !invariant.load !0, !noalias !37
  %.551.i471 = getelementptr inbounds nuw i32, ptr %.544.i470, i64 %.514.i465
  %.552.i472 = load i32, ptr %.551.i471, align 4, !noalias !37
  %.554.not.i473 = icmp eq i32 %.552.i472, 0
  br i1 %.554.not.i473, label %B945.i474, label %B242.i

B945.i474:                                        ; preds = %B916.i468, %B900.i467
  %.263.idx.i421 = shl nuw nsw i64 %.514.i465, 5
  %.263.i422 = getelementptr inbounds nuw i8, ptr %.253.i420, i64 %.263.idx.i421
  %.276.i423 = load i64, ptr %.263.i422, align 8, !noalias !37
  %.278.i424 = add i64 %.276.i423, %.278.i424618
  %.287.i425 = getelementptr inbounds nuw i8, ptr %.263.i422, i64 8
  %.288.i426 = load i64, ptr %.287.i425, align 8, !noalias !37
  %.290.i427 = add i64 %.288.i426, %.290.i427620
  %.299.i428 = getelementptr inbounds nuw i8, ptr %.263.i422, i64 16
  %.300.i429 = load i64, ptr %.299.i428, align 8, !noalias !37
  %.302.i430 = add nsw i64 %.300.i429, %spec.select.i437622
  %.315.i431 = getelementptr inbounds nuw i8, ptr %.263.i422, i64 24
  %.316.i432 = load i64, ptr %.315.i431, align 8, !noalias !37
  %.318.i433 = or i64 %.316.i432, %.318.i433621
  %.330.i434 = and i64 %.288.i426, %.407.i444
  %.332.not.i435 = icmp ult i64 %.330.i434, 4294967296
  %.335.i436 = add nsw i64 %.302.i430, 281474976710656
  %spec.select.i437 = select i1 %.332.not.i435, i64 %.302.i430, i64 %.335.i436
  %.344.i438 = add nsw i64 %.344.i438623, 1
  %.356.i441 = icmp eq i64 %.344.i438, %.354.i440
  br i1 %.356.i441, label %B218.i, label %B742.i442

_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498: ; preds = %B742.i442, %B306.i390
  %.172.i171.sroa.0.0 = phi i64 [ %.101.i497, %B306.i390 ], [ %.514.i465, %B742.i442 ]
  %.224.i182 = icmp eq i64 %.172.i171.sroa.0.0, -1
  br i1 %.224.i182, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B242.i

B218.i:                                           ; preds = %B945.i474, %B390.i411.preheader
  %.278.i424.lcssa = phi i64 [ %.278.i424602, %B390.i411.preheader ], [ %.278.i424, %B945.i474 ]
  %.290.i427.lcssa = phi i64 [ %.290.i427605, %B390.i411.preheader ], [ %.290.i427, %B945.i474 ]
  %.318.i433.lcssa = phi i64 [ %.316.i432610, %B390.i411.preheader ], [ %.318.i433, %B945.i474 ]
  %spec.select.i437.lcssa = phi i64 [ %spec.select.i437614, %B390.i411.preheader ], [ %spec.select.i437, %B945.i474 ]
  %.293.not.i = icmp eq i64 %.318.i433.lcssa, 0
  br i1 %.293.not.i, label %B242.i, label %B256.i

B242.i:                                           ; preds = %B916.i468, %B140.i, %B362.i405, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498, %B218.i
  %.172.i171.sroa.7.0542556 = phi i64 [ 0, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498 ], [ %.278.i424.lcssa, %B218.i ], [ 0, %B362.i405 ], [ 0, %B140.i ], [ 0, %B916.i468 ]
  %.172.i171.sroa.12.0543555 = phi i64 [ 0, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498 ], [ %.290.i427.lcssa, %B218.i ], [ 0, %B362.i405 ], [ 0, %B140.i ], [ 0, %B916.i468 ]
  %.172.i171.sroa.17.0544554 = phi i64 [ 281474976710656, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498 ], [ %spec.select.i437.lcssa, %B218.i ], [ 281474976710656, %B362.i405 ], [ 281474976710656, %B140.i ], [ 281474976710656, %B916.i468 ]
  %.281.i = add i64 %.172.i171.sroa.12.0543555, %.648.i
  %.274.i = add i64 %.172.i171.sroa.7.0542556, %.643.i
  %.309.i206 = icmp sgt i64 %.172.i171.sroa.17.0544554, %.638.i
  br i1 %.309.i206, label %B256.i, label %B794.i

B256.i:                                           ; preds = %B242.i, %B218.i
  %.172.i171.sroa.17.0544553 = phi i64 [ %.172.i171.sroa.17.0544554, %B242.i ], [ %spec.select.i437.lcssa, %B218.i ]
  %.172.i171.sroa.22.0545551 = phi i64 [ 0, %B242.i ], [ %.318.i433.lcssa, %B218.i ]
  %.325.i = add nsw i64 %.172.i171.sroa.17.0544553, %.576.i
  %.332.i = icmp slt i64 %.325.i, 281474976710656
  br i1 %.332.i, label %B306.else.if.i, label %B380.i

B380.i:                                           ; preds = %B256.i
  %.457.i = load i64, ptr %.455.i, align 8, !invariant.load !0, !noalias !34
  %.459.i = or i64 %.457.i, %.172.i171.sroa.22.0545551
  br label %B398.i

B398.i:                                           ; preds = %B306.else.if.i, %B380.i
  %.438.i565 = phi i64 [ %.172.i171.sroa.22.0545551, %B380.i ], [ %.438.i564, %B306.else.if.i ]
  %"$phi398.0.2.0.i" = phi i64 [ %.459.i, %B380.i ], [ %.438.i564, %B306.else.if.i ]
  %.470.not.i = icmp eq i64 %.438.i565, 0
  br i1 %.470.not.i, label %B568.i, label %B404.i

B404.i:                                           ; preds = %B398.i
  %.489.i = load i64, ptr %.488.i, align 8, !noalias !34
  %.490.i = xor i64 %.489.i, -1
  %.492.i = and i64 %"$phi398.0.2.0.i", %.490.i
  %.495.not.i = icmp eq i64 %.492.i, 0
  br i1 %.495.not.i, label %B448.i, label %B568.i

B448.i:                                           ; preds = %B404.i
  %.501.i = load i64, ptr %.499.i201, align 8, !invariant.load !0, !noalias !34
  %.514.not.i = icmp eq i64 %.501.i, 0
  br i1 %.514.not.i, label %B488.i, label %B568.i

B488.i:                                           ; preds = %B448.i
  %.539.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 80
  %.540.i202 = load i64, ptr %.539.i, align 8, !noalias !34
  %.541.i = shl nsw i64 %.540.i202, 2
  %.549.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 48
  %.550.i = load i64, ptr %.549.i, align 8, !noalias !34
  %9 = or i64 %.550.i, %.541.i
  %.553.i = or i64 %9, %flags.9.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

B568.i:                                           ; preds = %B448.i, %B404.i, %B398.i
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(24) %.572.i, i8 0, i64 24, i1 false)
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__take_slow_pathB3v21B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx24Table_28uint64_2c_201_2924WorkItem85da2a813670749128KeySetArraysa6909465e50894e5(ptr %.572.i, i64 %arg.words, { ptr, i64, i64 } %.21, i64 %.418.i, i64 range(i64 -2147483648, 2147483711) %.609.i, i64 %.576.i, { ptr, i64, i64 } %.538.fca.2.insert.i, i64 %.22, i64 %.32)
  %.586.fca.0.load.i = load i64, ptr %.572.i, align 8, !noalias !34
  %.586.fca.1.load.i = load i64, ptr %.fca.1.gep.i173, align 8, !noalias !34
  %.586.fca.2.load.i = load i64, ptr %.fca.2.gep.i174, align 8, !noalias !34
  switch i64 %.586.fca.0.load.i, label %B756.i [
    i64 4, label %B642.i
    i64 0, label %B794.i
    i64 -1, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit
  ]

B642.i:                                           ; preds = %B568.i
  %.643.i200 = getelementptr inbounds nuw i8, ptr %.81.i88, i64 80
  %.644.i = load i64, ptr %.643.i200, align 8, !noalias !34
  %.645.i = shl nsw i64 %.644.i, 2
  %.653.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 48
  %.654.i = load i64, ptr %.653.i, align 8, !noalias !34
  %10 = or i64 %.654.i, %.645.i
  %.657.i = or i64 %10, %flags.9.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

B756.i:                                           ; preds = %B568.i
  %.714.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 48
  %.715.i = load i64, ptr %.714.i, align 8, !noalias !34
  %.719.i = or i64 %.715.i, %.586.fca.0.load.i
  %11 = or i64 %.719.i, %flags.9.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

B794.i:                                           ; preds = %B568.i, %B242.i
  %primary.3.1.i = phi i64 [ %.586.fca.1.load.i, %B568.i ], [ %.274.i, %B242.i ]
  %secondary.3.1.i = phi i64 [ %.586.fca.2.load.i, %B568.i ], [ %.281.i, %B242.i ]
  %.24.i.i186 = load ptr, ptr %.22.i.i153, align 8, !invariant.load !0, !noalias !40
  %.31.i.i187 = getelementptr inbounds i64, ptr %.24.i.i186, i64 %found.9.1.i
  store i64 %key.7.1.i, ptr %.31.i.i187, align 8, !noalias !40
  %.41.i.i189 = load ptr, ptr %.39.i.i156, align 8, !invariant.load !0, !noalias !40
  %.49.i.i191 = getelementptr inbounds i32, ptr %.41.i.i189, i64 %found.9.1.i
  store i32 %.608.i, ptr %.49.i.i191, align 4, !noalias !40
  %spec.store.select.i.i192 = call i64 @llvm.umax.i64(i64 %primary.3.1.i, i64 1)
  %.60.i.i193 = lshr i64 %secondary.3.1.i, 20
  %.72.i.i194 = load ptr, ptr %.471.i, align 8, !invariant.load !0, !noalias !40
  %.80.i.i195 = getelementptr inbounds i64, ptr %.72.i.i194, i64 %found.9.1.i
  store i64 %spec.store.select.i.i192, ptr %.80.i.i195, align 8, !noalias !40
  %.92.i.i197 = load ptr, ptr %.90.i.i164, align 8, !invariant.load !0, !noalias !40
  %12 = trunc i64 %.60.i.i193 to i16
  %.99.i.i198 = and i16 %12, 4095
  %.102.i.i199 = getelementptr inbounds i16, ptr %.92.i.i197, i64 %found.9.1.i
  store i16 %.99.i.i198, ptr %.102.i.i199, align 2, !noalias !40
  %.801.i = add nsw i64 %found.9.1.i, 1
  %.807.i = getelementptr inbounds nuw i8, ptr %.81.i88, i64 48
  %.808.i = load i64, ptr %.807.i, align 8, !noalias !34
  %.812.i = or i64 %.808.i, %flags.9.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

B306.else.if.i:                                   ; preds = %B256.i
  %.364.0.i = and i64 %.325.i, 4294967295
  %narrow = icmp ult i64 %.249.i, %.364.0.i
  %"$phi362.2.3.0.i.ph" = zext i1 %narrow to i64
  %.438.i564 = or i64 %.172.i171.sroa.22.0545551, %"$phi362.2.3.0.i.ph"
  br label %B398.i

_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit: ; preds = %B568.i, %B756.i, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498, %B88.i, %B488.i, %B642.i, %B794.i
  %.390.i81.sroa.0.0 = phi i64 [ %found.9.1.i, %B88.i ], [ %found.9.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498 ], [ %found.9.1.i, %B642.i ], [ %.801.i, %B794.i ], [ %found.9.1.i, %B488.i ], [ %found.9.1.i, %B756.i ], [ %found.9.1.i, %B568.i ]
  %.390.i81.sroa.11.0 = phi i64 [ %flags.9.1.i, %B88.i ], [ %flags.9.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y.exit498 ], [ %.657.i, %B642.i ], [ %.812.i, %B794.i ], [ %.553.i, %B488.i ], [ %11, %B756.i ], [ %flags.9.1.i, %B568.i ]
  call void @llvm.lifetime.end.p0(ptr nonnull %.572.i)
  br label %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170

_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170: ; preds = %B644.i118, %B396.i142, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit
  %.626.i.sroa.8.0 = phi i64 [ %.390.i81.sroa.11.0, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ], [ %flags.9.1.i, %B396.i142 ], [ %flags.9.1.i, %B644.i118 ]
  %.626.i.sroa.0.0 = phi i64 [ %.390.i81.sroa.0.0, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ], [ %.308.i168, %B396.i142 ], [ %found.9.1.i, %B644.i118 ]
  %.663.i = add nsw i64 %key.7.1.i, 1
  br label %B722.i

B722.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170, %B614.i
  %found.8.2.i = phi i64 [ %.626.i.sroa.0.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170 ], [ %found.9.1.i, %B614.i ]
  %flags.8.2.i = phi i64 [ %.626.i.sroa.8.0, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170 ], [ %flags.9.1.i, %B614.i ]
  %key.6.2.i = phi i64 [ %.663.i, %_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit170 ], [ %key.7.1.i, %B614.i ]
  %.682.i = add nsw i64 %i.4.1.i, 1
  %.689.i = icmp eq i64 %.682.i, %distinct.3.1.i
  %.692.i = zext i1 %.689.i to i64
  %spec.select.i = add nsw i64 %first.2.1.i, %.692.i
  %spec.select354.i = select i1 %.689.i, i64 0, i64 %.682.i
  %.748.i = icmp slt i64 %spec.select.i, %.329.i23
  br i1 %.748.i, label %B614.i, label %B779.i

B779.i:                                           ; preds = %B722.i, %B594.i, %B576.i
  %found.5.1.i = phi i64 [ %found.6.2.i, %B576.i ], [ %found.4.0.i669, %B594.i ], [ %found.8.2.i, %B722.i ]
  %flags.5.1.i = phi i64 [ %flags.6.2.i, %B576.i ], [ %flags.4.0.i670, %B594.i ], [ %flags.8.2.i, %B722.i ]
  %key.4.1.i = phi i64 [ %.505.i, %B576.i ], [ %key.3.0.i671, %B594.i ], [ %key.6.2.i, %B722.i ]
  %exitcond693.not = icmp eq i64 %.279.i, %.126.i
  br i1 %exitcond693.not, label %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit, label %B194.if.i

B194.if.i:                                        ; preds = %B194.if.i.lr.ph, %B779.i
  %key.3.0.i671 = phi i64 [ %.163.i, %B194.if.i.lr.ph ], [ %key.4.1.i, %B779.i ]
  %flags.4.0.i670 = phi i64 [ 0, %B194.if.i.lr.ph ], [ %flags.5.1.i, %B779.i ]
  %found.4.0.i669 = phi i64 [ %.423.i, %B194.if.i.lr.ph ], [ %found.5.1.i, %B779.i ]
  %.209.i.0667 = phi i64 [ 0, %B194.if.i.lr.ph ], [ %.279.i, %B779.i ]
  %.279.i = add nuw nsw i64 %.209.i.0667, 1
  %.309.i19.idx = mul nuw nsw i64 %.209.i.0667, 12
  %.309.i19 = getelementptr inbounds nuw i8, ptr %.134.i, i64 %.309.i19.idx
  %.318.i20 = load i32, ptr %.309.i19, align 4, !noalias !7
  %.322.i = getelementptr inbounds nuw i8, ptr %.309.i19, i64 4
  %.323.i21 = load i32, ptr %.322.i, align 4, !noalias !7
  %.324.i = sext i32 %.323.i21 to i64
  %.327.i = getelementptr inbounds nuw i8, ptr %.309.i19, i64 8
  %.328.i22 = load i32, ptr %.327.i, align 4, !noalias !7
  %.329.i23 = sext i32 %.328.i22 to i64
  %.340.i24 = icmp sgt i32 %.318.i20, -1
  br i1 %.340.i24, label %B274.i, label %B594.i

_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit: ; preds = %B779.i
  %.716.i = and i64 %flags.5.1.i, 24
  %.717.i = icmp eq i64 %.716.i, 16
  br i1 %.717.i, label %B888.i, label %B942.i

B888.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %.730.i, i8 0, i64 16, i1 false)
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand24cold_path__take_branchesB3v29B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx24Table_28uint64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5(ptr %.730.i, i64 %arg.words, { ptr, i64, i64 } %.21, i64 %.418.i, i64 %.576.i, { ptr, i64, i64 } %.538.fca.2.insert.i, i64 %found.5.1.i, i64 %flags.5.1.i, i64 %.22, i64 %.31, i64 %.32)
  %.744.fca.1.load.i = load i64, ptr %.fca.1.gep.i, align 8, !noalias !1
  %.744.fca.0.load.i = load i64, ptr %.730.i, align 8, !noalias !1
  br label %B942.i

B942.i:                                           ; preds = %B888.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit
  %steps_end.2.1.i = phi i64 [ %.744.fca.0.load.i, %B888.i ], [ %found.5.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ]
  %flags.2.1.i = phi i64 [ %.744.fca.1.load.i, %B888.i ], [ %flags.5.1.i, %_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit ]
  %.774.i = and i64 %flags.2.1.i, 8
  %.775.not.i = icmp eq i64 %.774.i, 0
  br i1 %.775.not.i, label %B1060.i, label %B962.i

B962.i:                                           ; preds = %B942.i
  store i64 %.428.i, ptr %.427.i, align 8, !noalias !1
  %.797.i = load i64, ptr %.45.i, align 8, !noalias !1
  %.802.i = getelementptr inbounds i64, ptr %.33.i, i64 %.797.i
  store i64 %.418.i, ptr %.802.i, align 8, !noalias !1
  %.810.i = load i64, ptr %.45.i, align 8, !noalias !1
  %.811.i = add nsw i64 %.810.i, 1
  store i64 %.811.i, ptr %.45.i, align 8, !noalias !1
  br label %B1405.i

B1060.i:                                          ; preds = %B942.i
  store i64 %steps_end.2.1.i, ptr %.422.i, align 8, !noalias !1
  %.830.i = load i64, ptr %.829.i, align 8, !noalias !1
  %.832.i = add nsw i64 %.830.i, %"$phi732.1.2.1.i"
  store i64 %.832.i, ptr %.829.i, align 8, !noalias !1
  %.841.i = and i64 %flags.2.1.i, 4
  %.844.not.i = icmp eq i64 %.841.i, 0
  br i1 %.844.not.i, label %B1142.i, label %B1405.i

B1142.i:                                          ; preds = %B1060.i.thread, %B1060.i
  %steps_end.2.1.i706714 = phi i64 [ %.423.i, %B1060.i.thread ], [ %steps_end.2.1.i, %B1060.i ]
  %.850.i = load i64, ptr %.849.i, align 8, !noalias !1
  %.851.i = icmp slt i64 %.850.i, 0
  %.859.i = icmp slt i64 %.418.i, %.850.i
  %or.cond.i = select i1 %.851.i, i1 true, i1 %.859.i
  br i1 %or.cond.i, label %B1210.i, label %B1405.i

B1210.i:                                          ; preds = %B1142.i
  %.867.i = icmp slt i64 %.423.i, %steps_end.2.1.i706714
  br i1 %.867.i, label %B1222.i, label %B1368.i

B1222.i:                                          ; preds = %B1210.i
  %.888.i = load ptr, ptr %.69.i85, align 8, !invariant.load !0, !noalias !1
  %.901.i = load ptr, ptr %.39.i.i156, align 8, !invariant.load !0, !noalias !1
  %.908.i = getelementptr inbounds i32, ptr %.901.i, i64 %.423.i
  %.909.i = load i32, ptr %.908.i, align 4, !noalias !1
  %.910.i = sext i32 %.909.i to i64
  %.925.idx.i = mul nsw i64 %.910.i, 88
  %.925.i = getelementptr inbounds i8, ptr %.888.i, i64 %.925.idx.i
  %.926.i = getelementptr inbounds nuw i8, ptr %.925.i, i64 80
  %.927.i = load i64, ptr %.926.i, align 8, !noalias !1
  %.928.not.i = icmp eq i64 %.927.i, 0
  br i1 %.928.not.i, label %B1284.i.preheader, label %B1368.i

B1284.i.preheader:                                ; preds = %B1222.i
  %13 = add nsw i64 %steps_end.2.1.i706714, -1
  br label %B1284.i

B1284.i:                                          ; preds = %B1284.i.preheader, %B1306.i
  %found.2.1.i = phi i64 [ %.934.i, %B1306.i ], [ %.423.i, %B1284.i.preheader ]
  %exitcond694.not = icmp eq i64 %found.2.1.i, %13
  br i1 %exitcond694.not, label %B1380.i, label %B1306.i

B1306.i:                                          ; preds = %B1284.i
  %.934.i = add nsw i64 %found.2.1.i, 1
  %.985.i = getelementptr inbounds i32, ptr %.901.i, i64 %.934.i
  %.986.i = load i32, ptr %.985.i, align 4, !noalias !1
  %.987.i = sext i32 %.986.i to i64
  %.1002.idx.i = mul nsw i64 %.987.i, 88
  %.1002.i = getelementptr inbounds i8, ptr %.888.i, i64 %.1002.idx.i
  %.1003.i = getelementptr inbounds nuw i8, ptr %.1002.i, i64 80
  %.1004.i = load i64, ptr %.1003.i, align 8, !noalias !1
  %.1005.not.i = icmp eq i64 %.1004.i, 0
  br i1 %.1005.not.i, label %B1284.i, label %B1368.i

B1368.i:                                          ; preds = %B1306.i, %B1222.i, %B1210.i
  %found.3.2.i = phi i64 [ %.423.i, %B1222.i ], [ %.423.i, %B1210.i ], [ %.934.i, %B1306.i ]
  %.1020.i = icmp eq i64 %found.3.2.i, %steps_end.2.1.i706714
  br i1 %.1020.i, label %B1380.i, label %B1405.i

B1380.i:                                          ; preds = %B1284.i, %B1368.i
  store i64 %.418.i, ptr %.849.i, align 8, !noalias !1
  br label %B1405.i

B1405.i:                                          ; preds = %B1380.i, %B1368.i, %B1142.i, %B1060.i, %B962.i
  %.372.i = icmp sgt i64 %.318.i.0676, 1
  br i1 %.372.i, label %B428.i, label %_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit

_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5.exit: ; preds = %B428.i, %B1405.i, %entry
  %storemerge335.i = phi i64 [ %.30, %entry ], [ %.30, %B1405.i ], [ %.315.i.0675, %B428.i ]
  call void @llvm.lifetime.end.p0(ptr nonnull %.599.i)
  call void @llvm.lifetime.end.p0(ptr nonnull %.730.i)
  store i64 %storemerge335.i, ptr %retptr, align 8
  ret void
}

; Function Attrs: cold nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__hash_renamingsB3v11B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29x24Table_28uint64_2c_201_29(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.p, { ptr, i64, i64 } %arg.row, i64 %arg.in_flight, { ptr, i64, i64 } %arg.base) unnamed_addr #1 {
entry:
  %arg.row.fca.0.extract = extractvalue { ptr, i64, i64 } %arg.row, 0
  %arg.base.fca.0.extract = extractvalue { ptr, i64, i64 } %arg.base, 0
  %arg.base.fca.1.extract = extractvalue { ptr, i64, i64 } %arg.base, 1
  %.102127.not = icmp slt i64 %arg.base.fca.1.extract, 1
  br i1 %.102127.not, label %B306.endif.endif, label %B64.if.lr.ph

B64.if.lr.ph:                                     ; preds = %entry
  %.147 = inttoptr i64 %arg.p to ptr
  %.148 = getelementptr i8, ptr %.147, i64 496
  %.150 = load i64, ptr %.148, align 8, !invariant.load !0
  %.152 = add nsw i64 %.150, %arg.in_flight
  %.232123.not = icmp slt i64 %.152, 1
  br label %B64.if

B246:                                             ; preds = %B128.if, %B64.if
  %primary.2.1.lcssa = phi i64 [ 0, %B64.if ], [ %.370, %B128.if ]
  %.387 = getelementptr inbounds nuw i64, ptr %arg.base.fca.0.extract, i64 %.44.0128
  store i64 %primary.2.1.lcssa, ptr %.387, align 8
  %.390 = and i64 %.44.0128, 1
  %.393 = icmp eq i64 %.390, 0
  br i1 %.393, label %B276, label %B298

B276:                                             ; preds = %B246
  %.408 = load i64, ptr %arg.base.fca.0.extract, align 8
  %.410 = icmp eq i64 %primary.2.1.lcssa, %.408
  %0 = zext i1 %.410 to i64
  br label %B298

B298:                                             ; preds = %B276, %B246
  %"$phi298.2.2.1" = phi i64 [ %0, %B276 ], [ 0, %B246 ]
  %.422 = add nuw nsw i64 %"$phi298.2.2.1", %fixed.2.0130
  %exitcond132.not = icmp eq i64 %.115, %arg.base.fca.1.extract
  br i1 %exitcond132.not, label %B306.else.if, label %B64.if

B64.if:                                           ; preds = %B64.if.lr.ph, %B298
  %fixed.2.0130 = phi i64 [ 0, %B64.if.lr.ph ], [ %.422, %B298 ]
  %.44.0128 = phi i64 [ 0, %B64.if.lr.ph ], [ %.115, %B298 ]
  %.115 = add nuw nsw i64 %.44.0128, 1
  br i1 %.232123.not, label %B246, label %B128.if

B128.if:                                          ; preds = %B64.if, %B128.if
  %primary.2.1126 = phi i64 [ %.370, %B128.if ], [ 0, %B64.if ]
  %.176.0124 = phi i64 [ %.245, %B128.if ], [ 0, %B64.if ]
  %.245 = add nuw nsw i64 %.176.0124, 1
  %.279 = icmp slt i64 %.176.0124, %.150
  %.336.sink.in.v = select i1 %.279, i64 360, i64 384
  %.336.sink.in = getelementptr i8, ptr %.147, i64 %.336.sink.in.v
  %.340.sink.in.v = select i1 %.279, i64 344, i64 368
  %.340.sink.in = getelementptr i8, ptr %.147, i64 %.340.sink.in.v
  %.340.sink = load ptr, ptr %.340.sink.in, align 8, !invariant.load !0
  %.336.sink = load i64, ptr %.336.sink.in, align 8, !invariant.load !0
  %.348 = getelementptr inbounds nuw i32, ptr %arg.row.fca.0.extract, i64 %.176.0124
  %.349 = load i32, ptr %.348, align 4
  %.350 = sext i32 %.349 to i64
  %.359 = mul nsw i64 %.336.sink, %.350
  %.362 = getelementptr inbounds i64, ptr %.340.sink, i64 %.359
  %"$phi238.3.2.2.in" = getelementptr inbounds nuw i64, ptr %.362, i64 %.44.0128
  %"$phi238.3.2.2" = load i64, ptr %"$phi238.3.2.2.in", align 8
  %.370 = add i64 %"$phi238.3.2.2", %primary.2.1126
  %exitcond.not = icmp eq i64 %.152, %.245
  br i1 %exitcond.not, label %B246, label %B128.if

B306.else.if:                                     ; preds = %B298
  %.487 = icmp eq i64 %.422, 0
  br i1 %.487, label %B306.endif.endif, label %B306.endif.else.if, !prof !43

B306.endif.endif:                                 ; preds = %entry, %B306.else.if, %B306.endif.else.if
  %quot.1.0 = phi i64 [ %.503, %B306.endif.else.if ], [ 0, %B306.else.if ], [ 0, %entry ]
  store i64 %quot.1.0, ptr %retptr, align 8
  ret void

B306.endif.else.if:                               ; preds = %B306.else.if
  %.451.0 = lshr i64 %arg.base.fca.1.extract, 1
  %.503 = udiv i64 %.451.0, %.422
  br label %B306.endif.endif
}

; Function Attrs: cold nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand24cold_path__take_branchesB3v29B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx24Table_28uint64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.p, { ptr, i64, i64 } %arg.rows, i64 %arg.r, i64 %arg.in_flight, { ptr, i64, i64 } %arg.base, i64 %arg.found, i64 %arg.flags, i64 %arg.work, i64 %arg.steps, i64 %arg.watched) unnamed_addr #1 {
entry:
  %.283 = alloca [2 x i64], align 8
  %.fca.1.gep128 = getelementptr inbounds nuw i8, ptr %.283, i64 8
  %.607 = alloca { i64, i64, i64 }, align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.607, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.607, i64 16
  %arg.rows.fca.0.extract.i388 = extractvalue { ptr, i64, i64 } %arg.rows, 0
  %arg.rows.fca.2.extract.i389 = extractvalue { ptr, i64, i64 } %arg.rows, 2
  %.18.i390 = inttoptr i64 %arg.p to ptr
  %.19.i391 = getelementptr i8, ptr %.18.i390, i64 8
  %.21.i392 = load i64, ptr %.19.i391, align 8, !invariant.load !0, !noalias !44
  %.29.i393 = load ptr, ptr %.18.i390, align 8, !invariant.load !0, !noalias !44
  %.131.i399489.not = icmp slt i64 %.21.i392, 1
  br i1 %.131.i399489.not, label %common.ret, label %B68.if.i402.lr.ph

B68.if.i402.lr.ph:                                ; preds = %entry
  %.332.i414 = getelementptr i8, ptr %.18.i390, i64 496
  %.380.i420 = mul nsw i64 %arg.r, %arg.rows.fca.2.extract.i389
  %.383.i421 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract.i388, i64 %.380.i420
  %.457.i430 = getelementptr i8, ptr %.18.i390, i64 64
  %.461.i432 = getelementptr i8, ptr %.18.i390, i64 48
  %0 = add i64 %arg.rows.fca.2.extract.i389, -1
  br label %B68.if.i402

B204.i462:                                        ; preds = %B68.if.i402
  %.232.i409 = getelementptr inbounds nuw i8, ptr %.198.i406, i64 4
  %.233.i410 = load i32, ptr %.232.i409, align 4, !noalias !44
  %.234.i411 = sext i32 %.233.i410 to i64
  %.265.i463 = getelementptr inbounds nuw i8, ptr %.198.i406, i64 8
  %.266.i464 = load i32, ptr %.265.i463, align 4, !noalias !44
  %.267.i465 = sext i32 %.266.i464 to i64
  %.284.i466 = sub nsw i64 %.267.i465, %.234.i411
  %.286.i467 = icmp slt i64 %ordinal.3.0.i397492, %.284.i466
  br i1 %.286.i467, label %B222.i470, label %B272.i468

B222.i470:                                        ; preds = %B204.i462
  %.300.i471 = add nsw i64 %ordinal.3.0.i397492, %.234.i411
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472

B272.i468:                                        ; preds = %B204.i462
  %.315.i469 = sub nsw i64 %ordinal.3.0.i397492, %.284.i466
  br label %B681.i417

B290.i413:                                        ; preds = %B68.if.i402
  %.334.i415 = load i64, ptr %.332.i414, align 8, !invariant.load !0, !noalias !44
  %.355.i416 = icmp slt i64 %.334.i415, %arg.rows.fca.2.extract.i389
  br i1 %.355.i416, label %B338.i419, label %B681.i417

B338.i419:                                        ; preds = %B290.i413
  %.384.i422 = getelementptr inbounds i32, ptr %.383.i421, i64 %.334.i415
  %.385.i423 = load i32, ptr %.384.i422, align 4, !noalias !44
  %.387.i424 = icmp sgt i32 %.385.i423, -1
  br i1 %.387.i424, label %B366.i425, label %B681.i417

B366.i425:                                        ; preds = %B338.i419, %B648.i447
  %.480.i435 = phi i32 [ %.626.i449, %B648.i447 ], [ %.385.i423, %B338.i419 ]
  %ordinal.7.1.i426 = phi i64 [ %ordinal.6.2.i444, %B648.i447 ], [ %ordinal.3.0.i397492, %B338.i419 ]
  %position.2.1.i427 = phi i64 [ %.575.i445, %B648.i447 ], [ %.334.i415, %B338.i419 ]
  %.400.i428 = icmp sgt i64 %position.2.1.i427, %.334.i415
  br i1 %.400.i428, label %B388.i456, label %B442.i429

B388.i456:                                        ; preds = %B366.i425
  %1 = getelementptr i32, ptr %.383.i421, i64 %position.2.1.i427
  %.418.i457 = getelementptr i8, ptr %1, i64 -4
  %.419.i458 = load i32, ptr %.418.i457, align 4, !noalias !44
  %.436.i461 = icmp eq i32 %.419.i458, %.480.i435
  br i1 %.436.i461, label %B604.i443, label %B442.i429

B442.i429:                                        ; preds = %B388.i456, %B366.i425
  %.459.i431 = load i64, ptr %.457.i430, align 8, !invariant.load !0, !noalias !44
  %.463.i433 = load ptr, ptr %.461.i432, align 8, !invariant.load !0, !noalias !44
  %.481.i436 = zext nneg i32 %.480.i435 to i64
  %.488.i437 = mul nsw i64 %.459.i431, %.481.i436
  %.491.i438 = getelementptr inbounds i32, ptr %.463.i433, i64 %.488.i437
  %.492.i439 = getelementptr inbounds nuw i32, ptr %.491.i438, i64 %.201.i408
  %.493.i440 = load i32, ptr %.492.i439, align 4, !noalias !44
  %.495.i442 = icmp sgt i32 %.493.i440, -1
  br i1 %.495.i442, label %B496.i451, label %B604.i443

B496.i451:                                        ; preds = %B442.i429
  %.500.i452 = icmp eq i64 %ordinal.7.1.i426, 0
  br i1 %.500.i452, label %B52.preheader, label %B594.i453

B594.i453:                                        ; preds = %B496.i451
  %.563.i454 = add nsw i64 %ordinal.7.1.i426, -1
  br label %B604.i443

B604.i443:                                        ; preds = %B594.i453, %B442.i429, %B388.i456
  %ordinal.6.2.i444 = phi i64 [ %ordinal.7.1.i426, %B388.i456 ], [ %.563.i454, %B594.i453 ], [ %ordinal.7.1.i426, %B442.i429 ]
  %exitcond.not = icmp eq i64 %position.2.1.i427, %0
  br i1 %exitcond.not, label %B681.i417, label %B648.i447

B648.i447:                                        ; preds = %B604.i443
  %.575.i445 = add i64 %position.2.1.i427, 1
  %.625.i448 = getelementptr inbounds i32, ptr %.383.i421, i64 %.575.i445
  %.626.i449 = load i32, ptr %.625.i448, align 4, !noalias !44
  %.628.i450 = icmp sgt i32 %.626.i449, -1
  br i1 %.628.i450, label %B366.i425, label %B681.i417

B680.i400.loopexit:                               ; preds = %B681.i417
  %2 = xor i64 %ordinal.4.1.i418, -1
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472

B681.i417:                                        ; preds = %B648.i447, %B604.i443, %B338.i419, %B290.i413, %B272.i468
  %ordinal.4.1.i418 = phi i64 [ %.315.i469, %B272.i468 ], [ %ordinal.3.0.i397492, %B338.i419 ], [ %ordinal.3.0.i397492, %B290.i413 ], [ %ordinal.6.2.i444, %B604.i443 ], [ %ordinal.6.2.i444, %B648.i447 ]
  %exitcond529.not = icmp eq i64 %.21.i392, %.144.i405
  br i1 %exitcond529.not, label %B680.i400.loopexit, label %B68.if.i402

B68.if.i402:                                      ; preds = %B68.if.i402.lr.ph, %B681.i417
  %ordinal.3.0.i397492 = phi i64 [ 0, %B68.if.i402.lr.ph ], [ %ordinal.4.1.i418, %B681.i417 ]
  %.74.i386.0491 = phi i64 [ 0, %B68.if.i402.lr.ph ], [ %.144.i405, %B681.i417 ]
  %.144.i405 = add nuw nsw i64 %.74.i386.0491, 1
  %.198.i406.idx = shl nsw i64 %.74.i386.0491, 4
  %.198.i406 = getelementptr inbounds nuw i8, ptr %.29.i393, i64 %.198.i406.idx
  %.200.i407 = load i32, ptr %.198.i406, align 4, !noalias !44
  %.201.i408 = sext i32 %.200.i407 to i64
  %.278.i412 = icmp slt i32 %.200.i407, 0
  br i1 %.278.i412, label %B204.i462, label %B290.i413

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472: ; preds = %B680.i400.loopexit, %B222.i470
  %.44.0 = phi i64 [ %.300.i471, %B222.i470 ], [ %2, %B680.i400.loopexit ]
  %.70 = icmp sgt i64 %.44.0, -1
  br i1 %.70, label %B52.preheader, label %common.ret

B52.preheader:                                    ; preds = %B496.i451, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472
  %.332.i327 = getelementptr i8, ptr %.18.i390, i64 496
  %.380.i333 = mul nsw i64 %arg.r, %arg.rows.fca.2.extract.i389
  %.383.i334 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract.i388, i64 %.380.i333
  %.457.i343 = getelementptr i8, ptr %.18.i390, i64 64
  %.461.i345 = getelementptr i8, ptr %.18.i390, i64 48
  %3 = add i64 %arg.rows.fca.2.extract.i389, -1
  br label %B52

B52:                                              ; preds = %B52.preheader, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385
  %listed.2.0 = phi i64 [ %.73, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385 ], [ 0, %B52.preheader ]
  %.73 = add nuw nsw i64 %listed.2.0, 1
  br label %B68.if.i315

B204.i375:                                        ; preds = %B68.if.i315
  %.232.i322 = getelementptr inbounds nuw i8, ptr %.198.i319, i64 4
  %.233.i323 = load i32, ptr %.232.i322, align 4, !noalias !47
  %.234.i324 = sext i32 %.233.i323 to i64
  %.265.i376 = getelementptr inbounds nuw i8, ptr %.198.i319, i64 8
  %.266.i377 = load i32, ptr %.265.i376, align 4, !noalias !47
  %.267.i378 = sext i32 %.266.i377 to i64
  %.284.i379 = sub nsw i64 %.267.i378, %.234.i324
  %.286.i380 = icmp slt i64 %ordinal.3.0.i310496, %.284.i379
  br i1 %.286.i380, label %B222.i383, label %B272.i381

B222.i383:                                        ; preds = %B204.i375
  %.300.i384 = add nsw i64 %ordinal.3.0.i310496, %.234.i324
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385

B272.i381:                                        ; preds = %B204.i375
  %.315.i382 = sub nsw i64 %ordinal.3.0.i310496, %.284.i379
  br label %B681.i330

B290.i326:                                        ; preds = %B68.if.i315
  %.334.i328 = load i64, ptr %.332.i327, align 8, !invariant.load !0, !noalias !47
  %.355.i329 = icmp slt i64 %.334.i328, %arg.rows.fca.2.extract.i389
  br i1 %.355.i329, label %B338.i332, label %B681.i330

B338.i332:                                        ; preds = %B290.i326
  %.384.i335 = getelementptr inbounds i32, ptr %.383.i334, i64 %.334.i328
  %.385.i336 = load i32, ptr %.384.i335, align 4, !noalias !47
  %.387.i337 = icmp sgt i32 %.385.i336, -1
  br i1 %.387.i337, label %B366.i338, label %B681.i330

B366.i338:                                        ; preds = %B338.i332, %B648.i360
  %.480.i348 = phi i32 [ %.626.i362, %B648.i360 ], [ %.385.i336, %B338.i332 ]
  %ordinal.7.1.i339 = phi i64 [ %ordinal.6.2.i357, %B648.i360 ], [ %ordinal.3.0.i310496, %B338.i332 ]
  %position.2.1.i340 = phi i64 [ %.575.i358, %B648.i360 ], [ %.334.i328, %B338.i332 ]
  %.400.i341 = icmp sgt i64 %position.2.1.i340, %.334.i328
  br i1 %.400.i341, label %B388.i369, label %B442.i342

B388.i369:                                        ; preds = %B366.i338
  %4 = getelementptr i32, ptr %.383.i334, i64 %position.2.1.i340
  %.418.i370 = getelementptr i8, ptr %4, i64 -4
  %.419.i371 = load i32, ptr %.418.i370, align 4, !noalias !47
  %.436.i374 = icmp eq i32 %.419.i371, %.480.i348
  br i1 %.436.i374, label %B604.i356, label %B442.i342

B442.i342:                                        ; preds = %B388.i369, %B366.i338
  %.459.i344 = load i64, ptr %.457.i343, align 8, !invariant.load !0, !noalias !47
  %.463.i346 = load ptr, ptr %.461.i345, align 8, !invariant.load !0, !noalias !47
  %.481.i349 = zext nneg i32 %.480.i348 to i64
  %.488.i350 = mul nsw i64 %.459.i344, %.481.i349
  %.491.i351 = getelementptr inbounds i32, ptr %.463.i346, i64 %.488.i350
  %.492.i352 = getelementptr inbounds nuw i32, ptr %.491.i351, i64 %.201.i321
  %.493.i353 = load i32, ptr %.492.i352, align 4, !noalias !47
  %.495.i355 = icmp sgt i32 %.493.i353, -1
  br i1 %.495.i355, label %B496.i364, label %B604.i356

B496.i364:                                        ; preds = %B442.i342
  %.500.i365 = icmp eq i64 %ordinal.7.1.i339, 0
  br i1 %.500.i365, label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385.loopexit, label %B594.i366

B594.i366:                                        ; preds = %B496.i364
  %.563.i367 = add nsw i64 %ordinal.7.1.i339, -1
  br label %B604.i356

B604.i356:                                        ; preds = %B594.i366, %B442.i342, %B388.i369
  %ordinal.6.2.i357 = phi i64 [ %ordinal.7.1.i339, %B388.i369 ], [ %.563.i367, %B594.i366 ], [ %ordinal.7.1.i339, %B442.i342 ]
  %exitcond530.not = icmp eq i64 %position.2.1.i340, %3
  br i1 %exitcond530.not, label %B681.i330, label %B648.i360

B648.i360:                                        ; preds = %B604.i356
  %.575.i358 = add i64 %position.2.1.i340, 1
  %.625.i361 = getelementptr inbounds i32, ptr %.383.i334, i64 %.575.i358
  %.626.i362 = load i32, ptr %.625.i361, align 4, !noalias !47
  %.628.i363 = icmp sgt i32 %.626.i362, -1
  br i1 %.628.i363, label %B366.i338, label %B681.i330

B680.i313:                                        ; preds = %B681.i330
  %.666.i314 = xor i64 %ordinal.4.1.i331, -1
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385

B681.i330:                                        ; preds = %B648.i360, %B604.i356, %B338.i332, %B290.i326, %B272.i381
  %ordinal.4.1.i331 = phi i64 [ %.315.i382, %B272.i381 ], [ %ordinal.3.0.i310496, %B338.i332 ], [ %ordinal.3.0.i310496, %B290.i326 ], [ %ordinal.6.2.i357, %B604.i356 ], [ %ordinal.6.2.i357, %B648.i360 ]
  %exitcond531.not = icmp eq i64 %.21.i392, %.144.i318
  br i1 %exitcond531.not, label %B680.i313, label %B68.if.i315

B68.if.i315:                                      ; preds = %B52, %B681.i330
  %ordinal.3.0.i310496 = phi i64 [ %ordinal.4.1.i331, %B681.i330 ], [ %.73, %B52 ]
  %.74.i299.0495 = phi i64 [ %.144.i318, %B681.i330 ], [ 0, %B52 ]
  %.144.i318 = add nuw nsw i64 %.74.i299.0495, 1
  %.198.i319.idx = shl nsw i64 %.74.i299.0495, 4
  %.198.i319 = getelementptr inbounds nuw i8, ptr %.29.i393, i64 %.198.i319.idx
  %.200.i320 = load i32, ptr %.198.i319, align 4, !noalias !47
  %.201.i321 = sext i32 %.200.i320 to i64
  %.278.i325 = icmp slt i32 %.200.i320, 0
  br i1 %.278.i325, label %B204.i375, label %B290.i326

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385.loopexit: ; preds = %B496.i364
  %.494.i354.le = zext nneg i32 %.493.i353 to i64
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385: ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385.loopexit, %B222.i383, %B680.i313
  %.82.0 = phi i64 [ %.300.i384, %B222.i383 ], [ %.666.i314, %B680.i313 ], [ %.494.i354.le, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385.loopexit ]
  %.106 = icmp sgt i64 %.82.0, -1
  br i1 %.106, label %B52, label %B146.if.lr.ph

B146.if.lr.ph:                                    ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit385
  %.332.i = getelementptr i8, ptr %.18.i390, i64 496
  %.380.i = mul nsw i64 %arg.r, %arg.rows.fca.2.extract.i389
  %.383.i = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract.i388, i64 %.380.i
  %.457.i = getelementptr i8, ptr %.18.i390, i64 64
  %.461.i = getelementptr i8, ptr %.18.i390, i64 48
  %.322 = getelementptr i8, ptr %.18.i390, i64 488
  %.334 = getelementptr i8, ptr %.18.i390, i64 312
  %.743 = getelementptr i8, ptr %.18.i390, i64 72
  %.659 = shl i64 %arg.r, 24
  %.17.i = inttoptr i64 %arg.steps to ptr
  %.22.i = getelementptr i8, ptr %.17.i, i64 32
  %.39.i = getelementptr i8, ptr %.17.i, i64 48
  %.90.i = getelementptr i8, ptr %.17.i, i64 16
  %5 = add i64 %arg.rows.fca.2.extract.i389, -1
  br label %B146.if

B144.loopexit:                                    ; preds = %B736, %B394
  %found.3.1.lcssa = phi i64 [ %found.2.0515, %B394 ], [ %found.4.2, %B736 ]
  %flags.3.1.lcssa = phi i64 [ %flags.2.0516, %B394 ], [ %flags.4.2, %B736 ]
  %ordinal.3.1.lcssa = phi i64 [ %ordinal.2.0518, %B394 ], [ %.811, %B736 ]
  %exitcond535.not = icmp eq i64 %.155.0513, %listed.2.0
  br i1 %exitcond535.not, label %common.ret, label %B146.if

B230:                                             ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit
  %.324 = load i64, ptr %.322, align 8, !invariant.load !0
  %.326.not = icmp eq i64 %.297.fca.0.load, %.324
  %.448.pre539 = load ptr, ptr %.334, align 8, !invariant.load !0
  br i1 %.326.not, label %B394, label %B252

B252:                                             ; preds = %B230
  %.343 = getelementptr inbounds i32, ptr %.448.pre539, i64 %.297.fca.0.load
  %.344 = load i32, ptr %.343, align 4
  %.345 = sext i32 %.344 to i64
  %.347 = add nsw i64 %ordinal.2.0518, %.345
  %.349 = icmp sgt i64 %.347, 65536
  br i1 %.349, label %B308, label %B394

common.ret:                                       ; preds = %B144.loopexit, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472, %entry, %B308
  %found.2.0.lcssa.sink = phi i64 [ %found.2.0515, %B308 ], [ %arg.found, %entry ], [ %arg.found, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472 ], [ %found.3.1.lcssa, %B144.loopexit ]
  %flags.2.0.lcssa.sink = phi i64 [ %.412, %B308 ], [ %arg.flags, %entry ], [ %arg.flags, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit472 ], [ %flags.3.1.lcssa, %B144.loopexit ]
  store i64 %found.2.0.lcssa.sink, ptr %retptr, align 8
  %retptr.repack294 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  store i64 %flags.2.0.lcssa.sink, ptr %retptr.repack294, align 8
  ret void

B308:                                             ; preds = %B252
  %.394 = inttoptr i64 %arg.work to ptr
  %.399 = getelementptr i8, ptr %.394, i64 64
  %.401 = load ptr, ptr %.399, align 8, !invariant.load !0
  %.409 = getelementptr inbounds nuw i8, ptr %.401, i64 64
  store i64 %.347, ptr %.409, align 8
  %.412 = or i64 %flags.2.0516, 8
  br label %common.ret

B394:                                             ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.B394_crit_edge, %B252, %B230
  %.448 = phi ptr [ %.448.pre, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.B394_crit_edge ], [ %.448.pre539, %B252 ], [ %.448.pre539, %B230 ]
  %.455 = getelementptr inbounds i32, ptr %.448, i64 %.297.fca.0.load
  %.456 = load i32, ptr %.455, align 4
  %.537503.not = icmp slt i32 %.456, 1
  br i1 %.537503.not, label %B144.loopexit, label %B446.if.lr.ph

B446.if.lr.ph:                                    ; preds = %B394
  %spec.select = zext nneg i32 %.456 to i64
  %6 = getelementptr i8, ptr %.455, i64 4
  br label %B446.if

B552:                                             ; preds = %B446.if
  %.621.fca.2.load = load i64, ptr %.fca.2.gep, align 8
  %.621.fca.1.load = load i64, ptr %.fca.1.gep, align 8
  %.661 = add nsw i64 %ordinal.3.1508, %.659
  %.24.i = load ptr, ptr %.22.i, align 8, !invariant.load !0, !noalias !50
  %.31.i = getelementptr inbounds i64, ptr %.24.i, i64 %found.3.1506
  store i64 %.661, ptr %.31.i, align 8, !noalias !50
  %.41.i = load ptr, ptr %.39.i, align 8, !invariant.load !0, !noalias !50
  %.49.i = getelementptr inbounds i32, ptr %.41.i, i64 %found.3.1506
  store i32 %.593, ptr %.49.i, align 4, !noalias !50
  %spec.store.select.i = tail call i64 @llvm.umax.i64(i64 %.621.fca.1.load, i64 1)
  %.60.i = lshr i64 %.621.fca.2.load, 20
  %.72.i = load ptr, ptr %.17.i, align 8, !invariant.load !0, !noalias !50
  %.80.i = getelementptr inbounds i64, ptr %.72.i, i64 %found.3.1506
  store i64 %spec.store.select.i, ptr %.80.i, align 8, !noalias !50
  %.92.i = load ptr, ptr %.90.i, align 8, !invariant.load !0, !noalias !50
  %7 = trunc i64 %.60.i to i16
  %.99.i = and i16 %7, 4095
  %.102.i = getelementptr inbounds i16, ptr %.92.i, i64 %found.3.1506
  store i16 %.99.i, ptr %.102.i, align 2, !noalias !50
  %.698 = add nsw i64 %found.3.1506, 1
  br label %B736

B672:                                             ; preds = %B446.if
  %.745 = load ptr, ptr %.743, align 8, !invariant.load !0
  %.765.idx = mul nsw i64 %.594, 88
  %.765 = getelementptr inbounds i8, ptr %.745, i64 %.765.idx
  %.766 = getelementptr inbounds nuw i8, ptr %.765, i64 80
  %.767 = load i64, ptr %.766, align 8
  %.768 = shl nsw i64 %.767, 2
  br label %B730

B730:                                             ; preds = %B446.if, %B672
  %"$phi730.3.2.2" = phi i64 [ %.768, %B672 ], [ %.621.fca.0.load, %B446.if ]
  %.788 = or i64 %"$phi730.3.2.2", %flags.3.1507
  br label %B736

B736:                                             ; preds = %B446.if, %B552, %B730
  %flags.4.2 = phi i64 [ %flags.3.1507, %B552 ], [ %.788, %B730 ], [ %flags.3.1507, %B446.if ]
  %found.4.2 = phi i64 [ %.698, %B552 ], [ %found.3.1506, %B730 ], [ %found.3.1506, %B446.if ]
  %.811 = add nsw i64 %ordinal.3.1508, 1
  %exitcond534.not = icmp eq i64 %.550, %spec.select
  br i1 %exitcond534.not, label %B144.loopexit, label %B446.if

B146.if:                                          ; preds = %B146.if.lr.ph, %B144.loopexit
  %ordinal.2.0518 = phi i64 [ %.73, %B146.if.lr.ph ], [ %ordinal.3.1.lcssa, %B144.loopexit ]
  %priorities.2.0517 = phi i64 [ 0, %B146.if.lr.ph ], [ %.297.fca.1.load, %B144.loopexit ]
  %flags.2.0516 = phi i64 [ %arg.flags, %B146.if.lr.ph ], [ %flags.3.1.lcssa, %B144.loopexit ]
  %found.2.0515 = phi i64 [ %arg.found, %B146.if.lr.ph ], [ %found.3.1.lcssa, %B144.loopexit ]
  %.155.0513 = phi i64 [ 0, %B146.if.lr.ph ], [ %.225, %B144.loopexit ]
  %.225 = add nuw nsw i64 %.155.0513, 1
  br label %B68.if.i

B204.i:                                           ; preds = %B68.if.i
  %.232.i = getelementptr inbounds nuw i8, ptr %.198.i, i64 4
  %.233.i = load i32, ptr %.232.i, align 4, !noalias !53
  %.234.i = sext i32 %.233.i to i64
  %.265.i = getelementptr inbounds nuw i8, ptr %.198.i, i64 8
  %.266.i = load i32, ptr %.265.i, align 4, !noalias !53
  %.267.i = sext i32 %.266.i to i64
  %.284.i = sub nsw i64 %.267.i, %.234.i
  %.286.i = icmp slt i64 %ordinal.3.0.i501, %.284.i
  br i1 %.286.i, label %B222.i, label %B272.i

B222.i:                                           ; preds = %B204.i
  %.300.i = add nsw i64 %ordinal.3.0.i501, %.234.i
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit

B272.i:                                           ; preds = %B204.i
  %.315.i = sub nsw i64 %ordinal.3.0.i501, %.284.i
  br label %B681.i

B290.i:                                           ; preds = %B68.if.i
  %.334.i = load i64, ptr %.332.i, align 8, !invariant.load !0, !noalias !53
  %.355.i = icmp slt i64 %.334.i, %arg.rows.fca.2.extract.i389
  br i1 %.355.i, label %B338.i, label %B681.i

B338.i:                                           ; preds = %B290.i
  %.384.i = getelementptr inbounds i32, ptr %.383.i, i64 %.334.i
  %.385.i = load i32, ptr %.384.i, align 4, !noalias !53
  %.387.i = icmp sgt i32 %.385.i, -1
  br i1 %.387.i, label %B366.i, label %B681.i

B366.i:                                           ; preds = %B338.i, %B648.i
  %.480.i = phi i32 [ %.626.i, %B648.i ], [ %.385.i, %B338.i ]
  %ordinal.7.1.i = phi i64 [ %ordinal.6.2.i, %B648.i ], [ %ordinal.3.0.i501, %B338.i ]
  %position.2.1.i = phi i64 [ %.575.i, %B648.i ], [ %.334.i, %B338.i ]
  %.400.i = icmp sgt i64 %position.2.1.i, %.334.i
  br i1 %.400.i, label %B388.i, label %B442.i

B388.i:                                           ; preds = %B366.i
  %8 = getelementptr i32, ptr %.383.i, i64 %position.2.1.i
  %.418.i = getelementptr i8, ptr %8, i64 -4
  %.419.i = load i32, ptr %.418.i, align 4, !noalias !53
  %.436.i = icmp eq i32 %.419.i, %.480.i
  br i1 %.436.i, label %B604.i, label %B442.i

B442.i:                                           ; preds = %B388.i, %B366.i
  %.459.i = load i64, ptr %.457.i, align 8, !invariant.load !0, !noalias !53
  %.463.i = load ptr, ptr %.461.i, align 8, !invariant.load !0, !noalias !53
  %.481.i = zext nneg i32 %.480.i to i64
  %.488.i = mul nsw i64 %.459.i, %.481.i
  %.491.i = getelementptr inbounds i32, ptr %.463.i, i64 %.488.i
  %.492.i = getelementptr inbounds nuw i32, ptr %.491.i, i64 %.201.i
  %.493.i = load i32, ptr %.492.i, align 4, !noalias !53
  %.495.i = icmp sgt i32 %.493.i, -1
  br i1 %.495.i, label %B496.i, label %B604.i

B496.i:                                           ; preds = %B442.i
  %.500.i = icmp eq i64 %ordinal.7.1.i, 0
  br i1 %.500.i, label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.loopexit, label %B594.i

B594.i:                                           ; preds = %B496.i
  %.563.i = add nsw i64 %ordinal.7.1.i, -1
  br label %B604.i

B604.i:                                           ; preds = %B594.i, %B442.i, %B388.i
  %ordinal.6.2.i = phi i64 [ %ordinal.7.1.i, %B388.i ], [ %.563.i, %B594.i ], [ %ordinal.7.1.i, %B442.i ]
  %exitcond532.not = icmp eq i64 %position.2.1.i, %5
  br i1 %exitcond532.not, label %B681.i, label %B648.i

B648.i:                                           ; preds = %B604.i
  %.575.i = add i64 %position.2.1.i, 1
  %.625.i = getelementptr inbounds i32, ptr %.383.i, i64 %.575.i
  %.626.i = load i32, ptr %.625.i, align 4, !noalias !53
  %.628.i = icmp sgt i32 %.626.i, -1
  br i1 %.628.i, label %B366.i, label %B681.i

B680.i:                                           ; preds = %B681.i
  %.666.i = xor i64 %ordinal.4.1.i, -1
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit

B681.i:                                           ; preds = %B648.i, %B604.i, %B338.i, %B290.i, %B272.i
  %ordinal.4.1.i = phi i64 [ %.315.i, %B272.i ], [ %ordinal.3.0.i501, %B338.i ], [ %ordinal.3.0.i501, %B290.i ], [ %ordinal.6.2.i, %B604.i ], [ %ordinal.6.2.i, %B648.i ]
  %exitcond533.not = icmp eq i64 %.21.i392, %.144.i
  br i1 %exitcond533.not, label %B680.i, label %B68.if.i

B68.if.i:                                         ; preds = %B146.if, %B681.i
  %ordinal.3.0.i501 = phi i64 [ %ordinal.4.1.i, %B681.i ], [ %.155.0513, %B146.if ]
  %.74.i.0499 = phi i64 [ %.144.i, %B681.i ], [ 0, %B146.if ]
  %.144.i = add nuw nsw i64 %.74.i.0499, 1
  %.198.i.idx = shl nsw i64 %.74.i.0499, 4
  %.198.i = getelementptr inbounds nuw i8, ptr %.29.i393, i64 %.198.i.idx
  %.200.i = load i32, ptr %.198.i, align 4, !noalias !53
  %.201.i = sext i32 %.200.i to i64
  %.278.i = icmp slt i32 %.200.i, 0
  br i1 %.278.i, label %B204.i, label %B290.i

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.loopexit: ; preds = %B496.i
  %.494.i.le = zext nneg i32 %.493.i to i64
  br label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit: ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.loopexit, %B222.i, %B680.i
  %.255.0 = phi i64 [ %.300.i, %B222.i ], [ %.666.i, %B680.i ], [ %.494.i.le, %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.loopexit ]
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %.283, i8 0, i64 16, i1 false)
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels10candidates21cold_path_branches_ofB3v31B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx(ptr %.283, i64 %arg.p, { ptr, i64, i64 } %arg.rows, i64 %arg.r, i64 %.255.0, i64 %priorities.2.0517)
  %.297.fca.0.load = load i64, ptr %.283, align 8
  %.297.fca.1.load = load i64, ptr %.fca.1.gep128, align 8
  %.318.not = icmp eq i64 %.297.fca.0.load, 0
  br i1 %.318.not, label %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.B394_crit_edge, label %B230

_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit.B394_crit_edge: ; preds = %_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx.exit
  %.448.pre = load ptr, ptr %.334, align 8, !invariant.load !0
  br label %B394

B446.if:                                          ; preds = %B446.if.lr.ph, %B736
  %ordinal.3.1508 = phi i64 [ %ordinal.2.0518, %B446.if.lr.ph ], [ %.811, %B736 ]
  %flags.3.1507 = phi i64 [ %flags.2.0516, %B446.if.lr.ph ], [ %flags.4.2, %B736 ]
  %found.3.1506 = phi i64 [ %found.2.0515, %B446.if.lr.ph ], [ %found.4.2, %B736 ]
  %.481.0504 = phi i64 [ 0, %B446.if.lr.ph ], [ %.550, %B736 ]
  %.550 = add nuw nsw i64 %.481.0504, 1
  %.592 = getelementptr i32, ptr %6, i64 %.481.0504
  %.593 = load i32, ptr %.592, align 4
  %.594 = sext i32 %.593 to i64
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(24) %.607, i8 0, i64 24, i1 false)
  call fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__take_slow_pathB3v21B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx24Table_28uint64_2c_201_2924WorkItem85da2a813670749128KeySetArraysa6909465e50894e5(ptr %.607, i64 %arg.p, { ptr, i64, i64 } %arg.rows, i64 %arg.r, i64 %.594, i64 %arg.in_flight, { ptr, i64, i64 } %arg.base, i64 %arg.work, i64 %arg.watched)
  %.621.fca.0.load = load i64, ptr %.607, align 8
  switch i64 %.621.fca.0.load, label %B730 [
    i64 0, label %B552
    i64 -1, label %B736
    i64 4, label %B672
  ]
}

; Function Attrs: cold nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker6search8compiled7kernels6expand25cold_path__take_slow_pathB3v21B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx24Table_28uint64_2c_201_2924WorkItem85da2a813670749128KeySetArraysa6909465e50894e5(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.p, { ptr, i64, i64 } %arg.rows, i64 %arg.r, i64 range(i64 -2147483648, 2147483711) %arg.action_id, i64 %arg.in_flight, { ptr, i64, i64 } %arg.base, i64 %arg.work, i64 %arg.watched) unnamed_addr #1 {
entry:
  %arg.rows.fca.0.extract = extractvalue { ptr, i64, i64 } %arg.rows, 0
  %arg.rows.fca.2.extract = extractvalue { ptr, i64, i64 } %arg.rows, 2
  %.28586 = alloca [1024 x i32], align 4
  %.33587 = alloca [64 x i32], align 4
  %.53 = inttoptr i64 %arg.p to ptr
  %.54 = getelementptr i8, ptr %.53, i64 496
  %.56 = load i64, ptr %.54, align 8, !invariant.load !0
  %.57 = alloca i32, i64 %.56, align 4
  %.63 = inttoptr i64 %arg.work to ptr
  %.68 = getelementptr i8, ptr %.63, i64 64
  %.70 = load ptr, ptr %.68, align 8, !invariant.load !0
  %.84 = getelementptr i8, ptr %.53, i64 72
  %.86 = load ptr, ptr %.84, align 8, !invariant.load !0
  %.96.idx = mul nsw i64 %arg.action_id, 88
  %.96 = getelementptr inbounds i8, ptr %.86, i64 %.96.idx
  %.197701.not = icmp slt i64 %.56, 1
  br i1 %.197701.not, label %B364, label %B332.if.lr.ph

B332.if.lr.ph:                                    ; preds = %entry
  %.242 = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.245 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.242
  %0 = shl nuw i64 %.56, 2
  call void @llvm.memcpy.p0.p0.i64(ptr nonnull align 4 %.57, ptr align 4 %.245, i64 %0, i1 false)
  br label %B364

B364:                                             ; preds = %B332.if.lr.ph, %entry
  %.36.i = getelementptr i8, ptr %.53, i64 96
  %.38.i = load ptr, ptr %.36.i, align 8, !invariant.load !0, !noalias !56
  %.53.i = getelementptr i8, ptr %.53, i64 216
  %.55.i = load ptr, ptr %.53.i, align 8, !invariant.load !0, !noalias !56
  %.66.i = getelementptr i8, ptr %.53, i64 280
  %.68.i = load ptr, ptr %.66.i, align 8, !invariant.load !0, !noalias !56
  %.112.i = load i64, ptr %.96, align 8, !noalias !56
  %.143.i = getelementptr inbounds nuw i8, ptr %.96, i64 8
  %.144.i = load i64, ptr %.143.i, align 8, !noalias !56
  %.171.i = icmp slt i64 %.112.i, %.144.i
  br i1 %.171.i, label %B156.i.preheader, label %B816

B156.i.preheader:                                 ; preds = %B364
  %.19.i = getelementptr i8, ptr %.53, i64 144
  %.21.i = load ptr, ptr %.19.i, align 8, !invariant.load !0, !noalias !59
  %.95.i = getelementptr i8, ptr %.53, i64 184
  %.91.i606 = getelementptr i8, ptr %.53, i64 192
  %.186.i = getelementptr i8, ptr %.53, i64 200
  %.39.i = getelementptr i8, ptr %.53, i64 176
  %.43.i = getelementptr i8, ptr %.53, i64 160
  br label %B156.i

B156.i:                                           ; preds = %B156.i.preheader, %B720.i
  %count.4.0.i = phi i64 [ %count.3.1.i.lcssa, %B720.i ], [ 0, %B156.i.preheader ]
  %mask.2.0.i = phi i64 [ %.602.i, %B720.i ], [ 0, %B156.i.preheader ]
  %outcome.2.0.i = phi i64 [ %storemerge.i609, %B720.i ], [ 0, %B156.i.preheader ]
  %i.2.0.i = phi i64 [ %.805.i, %B720.i ], [ %.112.i, %B156.i.preheader ]
  %.194.idx.i = mul nsw i64 %i.2.0.i, 12
  %.194.i = getelementptr inbounds i8, ptr %.38.i, i64 %.194.idx.i
  %.196.i = load i32, ptr %.194.i, align 4, !noalias !56
  %.197.i = sext i32 %.196.i to i64
  %.216.i = getelementptr inbounds nuw i8, ptr %.194.i, i64 4
  %.217.i = load i32, ptr %.216.i, align 4, !noalias !56
  %.218.i = sext i32 %.217.i to i64
  %.222.i = icmp eq i32 %.217.i, -1
  br i1 %.222.i, label %B238.i, label %B286.i

B238.i:                                           ; preds = %B156.i
  %.240.idx.i = shl nuw nsw i64 %outcome.2.0.i, 4
  %.240.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.240.idx.i
  %.241.i = getelementptr inbounds nuw i8, ptr %.240.i, i64 12
  %.242.i = load i32, ptr %.241.i, align 4, !noalias !56
  %.243.i = sext i32 %.242.i to i64
  %.247.i = getelementptr inbounds i32, ptr %.68.i, i64 %.243.i
  %.248.i = load i32, ptr %.247.i, align 4, !noalias !56
  %.249.i = sext i32 %.248.i to i64
  %.251.i = add nsw i64 %.249.i, %.197.i
  br label %B286.i

B286.i:                                           ; preds = %B238.i, %B156.i
  %event_id.2.1.i = phi i64 [ %.251.i, %B238.i ], [ %.218.i, %B156.i ]
  %.261.i = getelementptr inbounds i32, ptr %.57, i64 %.197.i
  %.262.i = load i32, ptr %.261.i, align 4, !noalias !56
  %.263.i = sext i32 %.262.i to i64
  %.28.i = getelementptr inbounds i32, ptr %.21.i, i64 %event_id.2.1.i
  %.29.i = load i32, ptr %.28.i, align 4, !noalias !59
  %.31.i = icmp sgt i32 %.29.i, -1
  br i1 %.31.i, label %B38.i, label %B90.i

B38.i:                                            ; preds = %B286.i
  %.30.i = zext nneg i32 %.29.i to i64
  %.41.i = load i64, ptr %.39.i, align 8, !invariant.load !0, !noalias !59
  %.45.i = load ptr, ptr %.43.i, align 8, !invariant.load !0, !noalias !59
  %.79.i = mul nsw i64 %.41.i, %.263.i
  %.82.i = getelementptr inbounds i32, ptr %.45.i, i64 %.79.i
  %.83.i = getelementptr inbounds nuw i32, ptr %.82.i, i64 %.30.i
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

B90.i:                                            ; preds = %B286.i
  %.97.i = load ptr, ptr %.95.i, align 8, !invariant.load !0, !noalias !59
  %.6.i = shl nsw i64 %.263.i, 32
  %.7.i = or i64 %.6.i, %event_id.2.1.i
  %.8.i = add nsw i64 %.7.i, 1
  %.93.i607 = load i64, ptr %.91.i606, align 8, !invariant.load !0, !noalias !59
  %.24.i = add nsw i64 %.93.i607, -1
  %.29.i613 = mul i64 %.8.i, -7046029254386353131
  %.30.i614 = lshr i64 %.29.i613, 32
  %.32.i = and i64 %.24.i, %.30.i614
  %.44.i = getelementptr inbounds nuw i64, ptr %.97.i, i64 %.32.i
  %.45.i615 = load i64, ptr %.44.i, align 8, !noalias !62
  %.46.not.i = icmp eq i64 %.45.i615, 0
  %.64.not.i = icmp eq i64 %.45.i615, %.8.i
  %or.cond.i = or i1 %.46.not.i, %.64.not.i
  br i1 %or.cond.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

B172.i:                                           ; preds = %B90.i, %B172.i
  %slot.2.0.i = phi i64 [ %.74.i, %B172.i ], [ %.32.i, %B90.i ]
  %.70.i = add i64 %slot.2.0.i, 1
  %.74.i = and i64 %.70.i, %.24.i
  %.85.i616 = getelementptr inbounds i64, ptr %.97.i, i64 %.74.i
  %.86.i = load i64, ptr %.85.i616, align 8, !noalias !62
  %.87.not.i = icmp eq i64 %.86.i, 0
  %.104.not.i = icmp eq i64 %.86.i, %.8.i
  %or.cond43.i = or i1 %.87.not.i, %.104.not.i
  br i1 %or.cond43.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B172.i, %B90.i
  %.177.i = phi i64 [ %.45.i615, %B90.i ], [ %.86.i, %B172.i ]
  %slot.3.1.i = phi i64 [ %.32.i, %B90.i ], [ %.74.i, %B172.i ]
  %.178.not.i = icmp eq i64 %.177.i, 0
  br i1 %.178.not.i, label %B348.i, label %B186.i

B186.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.188.i = load ptr, ptr %.186.i, align 8, !invariant.load !0, !noalias !59
  %.197.i608 = getelementptr inbounds i32, ptr %.188.i, i64 %slot.3.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit: ; preds = %B38.i, %B186.i
  %storemerge.i609.in.in = phi ptr [ %.83.i, %B38.i ], [ %.197.i608, %B186.i ]
  %storemerge.i609.in = load i32, ptr %storemerge.i609.in.in, align 4, !noalias !59
  %storemerge.i609 = sext i32 %storemerge.i609.in to i64
  %.301.i = icmp slt i32 %storemerge.i609.in, 0
  br i1 %.301.i, label %B348.i, label %B510.i

B348.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %storemerge.i609662 = phi i64 [ %storemerge.i609, %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit ], [ -2, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit ]
  %.377.i = sub i64 %i.2.0.i, %.112.i
  %.420.i708.not = icmp slt i64 %.377.i, 1
  br i1 %.420.i708.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit, label %B420.if.i.lr.ph

B420.if.i.lr.ph:                                  ; preds = %B348.i
  %.482.i = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.485.i = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.482.i
  br label %B420.if.i

B510.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %.548.i = sub nsw i64 %i.2.0.i, %.112.i
  %.554.i = getelementptr inbounds i32, ptr %.33587, i64 %.548.i
  store i32 %storemerge.i609.in, ptr %.554.i, align 4, !noalias !56
  %.570.idx.i = shl nuw nsw i64 %storemerge.i609, 4
  %.570.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.570.idx.i
  %.572.i = load i32, ptr %.570.i, align 4, !noalias !56
  store i32 %.572.i, ptr %.261.i, align 4, !noalias !56
  %.598.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 4
  %.599.i = load i32, ptr %.598.i, align 4, !noalias !56
  %.600.i = sext i32 %.599.i to i64
  %.602.i = or i64 %mask.2.0.i, %.600.i
  %.623.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 8
  %.624.i = load i32, ptr %.623.i, align 4, !noalias !56
  %.625.i = sext i32 %.624.i to i64
  %.641.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 12
  %.642.i = load i32, ptr %.641.i, align 4, !noalias !56
  %.643.i = sext i32 %.642.i to i64
  %.680.i = sub nsw i64 %.643.i, %.625.i
  %.723.i704.not = icmp slt i64 %.680.i, 1
  br i1 %.723.i704.not, label %B720.i, label %B682.if.i.preheader

B682.if.i.preheader:                              ; preds = %B510.i
  %1 = shl i64 %count.4.0.i, 2
  %scevgep = getelementptr i8, ptr %.28586, i64 %1
  %2 = shl nsw i64 %.625.i, 2
  %scevgep758 = getelementptr i8, ptr %.68.i, i64 %2
  %3 = shl nuw nsw i64 %.680.i, 2
  call void @llvm.memcpy.p0.p0.i64(ptr align 4 %scevgep, ptr align 4 %scevgep758, i64 %3, i1 false), !noalias !56
  %4 = add i64 %count.4.0.i, %.680.i
  br label %B720.i

B720.i:                                           ; preds = %B682.if.i.preheader, %B510.i
  %count.3.1.i.lcssa = phi i64 [ %count.4.0.i, %B510.i ], [ %4, %B682.if.i.preheader ]
  %.805.i = add i64 %i.2.0.i, 1
  %exitcond.not = icmp eq i64 %.805.i, %.144.i
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit, label %B156.i

B420.if.i:                                        ; preds = %B420.if.i.lr.ph, %B420.if.i
  %.367.i.0710 = phi i64 [ %.377.i, %B420.if.i.lr.ph ], [ %.429.i, %B420.if.i ]
  %.364.i.0709 = phi i64 [ %.112.i, %B420.if.i.lr.ph ], [ %.433.i, %B420.if.i ]
  %.429.i = add nsw i64 %.367.i.0710, -1
  %.433.i = add i64 %.364.i.0709, 1
  %.471.i.idx = mul nsw i64 %.364.i.0709, 12
  %.471.i = getelementptr inbounds i8, ptr %.38.i, i64 %.471.i.idx
  %.473.i = load i32, ptr %.471.i, align 4, !noalias !56
  %.474.i = sext i32 %.473.i to i64
  %.486.i = getelementptr inbounds i32, ptr %.485.i, i64 %.474.i
  %.487.i = load i32, ptr %.486.i, align 4, !noalias !56
  %.510.i = getelementptr inbounds i32, ptr %.57, i64 %.474.i
  store i32 %.487.i, ptr %.510.i, align 4, !noalias !56
  %.420.i = icmp samesign ugt i64 %.367.i.0710, 1
  br i1 %.420.i, label %B420.if.i, label %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit

_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit: ; preds = %B720.i, %B420.if.i, %B348.i
  %.44588.sroa.2.0 = phi i64 [ %.263.i, %B348.i ], [ %.263.i, %B420.if.i ], [ undef, %B720.i ]
  %count.5.1.i = phi i64 [ %storemerge.i609662, %B348.i ], [ %storemerge.i609662, %B420.if.i ], [ %count.3.1.i.lcssa, %B720.i ]
  %mask.3.1.i = phi i64 [ %mask.2.0.i, %B348.i ], [ %mask.2.0.i, %B420.if.i ], [ %.602.i, %B720.i ]
  %count.5.1.i.fr = freeze i64 %count.5.1.i
  %.28.i774 = getelementptr inbounds i32, ptr %.21.i, i64 %event_id.2.1.i
  %.323 = icmp eq i64 %count.5.1.i.fr, -2
  br i1 %.323, label %B508, label %B804

B508:                                             ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit
  %.328 = getelementptr inbounds nuw i8, ptr %.70, i64 40
  %.329 = load i64, ptr %.328, align 8
  %.332 = getelementptr i8, ptr %.63, i64 24
  %.334 = load i64, ptr %.332, align 8, !invariant.load !0
  %.347 = icmp slt i64 %.329, %.334
  br i1 %.347, label %B578, label %B912.thread

B578:                                             ; preds = %B508
  %.340 = getelementptr i8, ptr %.63, i64 16
  %.342 = load ptr, ptr %.340, align 8, !invariant.load !0
  %.336 = getelementptr i8, ptr %.63, i64 32
  %.338 = load i64, ptr %.336, align 8, !invariant.load !0
  %.380 = mul nsw i64 %.338, %.329
  %.383 = getelementptr inbounds i64, ptr %.342, i64 %.380
  store i64 %.44588.sroa.2.0, ptr %.383, align 8
  %.406 = load i64, ptr %.328, align 8
  %.417 = mul nsw i64 %.406, %.338
  %.420 = getelementptr inbounds i64, ptr %.342, i64 %.417
  %.421 = getelementptr inbounds nuw i8, ptr %.420, i64 8
  store i64 %event_id.2.1.i, ptr %.421, align 8
  %.427 = load i64, ptr %.328, align 8
  %.428 = add nsw i64 %.427, 1
  store i64 %.428, ptr %.328, align 8
  %.450 = load i32, ptr %.28.i774, align 4
  %.452 = icmp sgt i32 %.450, -1
  br i1 %.452, label %B748, label %B912.thread

B748:                                             ; preds = %B578
  %.451 = zext nneg i32 %.450 to i64
  %.462 = load i64, ptr %.39.i, align 8, !invariant.load !0
  %.466 = load ptr, ptr %.43.i, align 8, !invariant.load !0
  %.499 = mul nsw i64 %.462, %.44588.sroa.2.0
  %.502 = getelementptr inbounds i32, ptr %.466, i64 %.499
  %.503 = getelementptr inbounds nuw i32, ptr %.502, i64 %.451
  store i32 -3, ptr %.503, align 4
  br label %B912.thread

B804:                                             ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit
  %.511 = icmp slt i64 %count.5.1.i.fr, 0
  br i1 %.511, label %B912, label %B816

B816:                                             ; preds = %B364, %B804
  %count.5.1.i671682 = phi i64 [ %count.5.1.i.fr, %B804 ], [ 0, %B364 ]
  %mask.3.1.i672681 = phi i64 [ %mask.3.1.i, %B804 ], [ 0, %B364 ]
  %.514 = inttoptr i64 %arg.watched to ptr
  %.519 = getelementptr i8, ptr %.514, i64 56
  %.521 = load ptr, ptr %.519, align 8, !invariant.load !0
  %.527 = getelementptr inbounds nuw i8, ptr %.521, i64 8
  %.528 = load i64, ptr %.527, align 8
  %.529 = add nsw i64 %.528, 64
  %.532 = getelementptr i8, ptr %.514, i64 24
  %.534 = load i64, ptr %.532, align 8, !invariant.load !0
  %.543 = icmp sgt i64 %.529, %.534
  br i1 %.543, label %B912.thread, label %B988

B912:                                             ; preds = %B804
  %.574 = icmp eq i64 %count.5.1.i.fr, -1
  %spec.select = select i1 %.574, i64 -1, i64 8
  br label %B912.thread

B912.thread:                                      ; preds = %B912, %B508, %B578, %B748, %B816
  %5 = phi i64 [ 8, %B508 ], [ %spec.select, %B912 ], [ 8, %B816 ], [ 8, %B748 ], [ 8, %B578 ]
  store i64 %5, ptr %retptr, align 8
  %retptr.repack601 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %retptr.repack601, i8 0, i64 16, i1 false)
  br label %common.ret

common.ret:                                       ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29.exit, %B1742, %B1652, %B1124, %B912.thread
  ret void

B988:                                             ; preds = %B816
  %.598 = getelementptr i8, ptr %.53, i64 480
  %.600 = load i64, ptr %.598, align 8, !invariant.load !0
  %.601.not = icmp eq i64 %.600, 0
  br i1 %.601.not, label %B1170, label %B1002

B1002:                                            ; preds = %B988
  %.613 = sub i64 %.144.i, %.112.i
  %spec.select690 = tail call i64 @llvm.smax.i64(i64 %.613, i64 0)
  %.737 = getelementptr i8, ptr %.53, i64 296
  br label %B1082

B1082:                                            ; preds = %B1002, %B1082.if
  %.637.0 = phi i64 [ 0, %B1002 ], [ %.706, %B1082.if ]
  %exitcond759.not = icmp eq i64 %.637.0, %spec.select690
  br i1 %exitcond759.not, label %B1170, label %B1082.if

B1124:                                            ; preds = %B1082.if
  store i64 16, ptr %retptr, align 8
  %retptr.repack599 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %retptr.repack599, i8 0, i64 16, i1 false)
  br label %common.ret

B1170:                                            ; preds = %B1082, %B988
  %.810 = getelementptr inbounds nuw i8, ptr %.96, i64 16
  %.811 = load i64, ptr %.810, align 8
  %.117.i721.not = icmp eq i64 %count.5.1.i671682, 0
  br i1 %.117.i721.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x.exit, label %B44.if.i.lr.ph

B44.if.i.lr.ph:                                   ; preds = %B1170
  %.830 = getelementptr i8, ptr %.53, i64 504
  %.832 = load i64, ptr %.830, align 8, !invariant.load !0
  %spec.select692 = tail call i64 @llvm.smax.i64(i64 %arg.in_flight, i64 0)
  %.262.i622711.not = icmp slt i64 %arg.in_flight, 1
  %.307.i = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.310.i = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.307.i
  %.471.not.i = icmp eq i64 %.832, 0
  br label %B44.if.i

B156.i623:                                        ; preds = %B116.if.i, %B44.if.i
  %copies.3.1.i.lcssa = phi i64 [ %..i, %B44.if.i ], [ %.319.i, %B116.if.i ]
  %.413.i716.not = icmp slt i64 %count.2.0.i724, 1
  br i1 %.413.i716.not, label %B222.i, label %B186.if.i

B222.i:                                           ; preds = %B186.if.i, %B156.i623
  %copies.4.1.i.lcssa = phi i64 [ %copies.3.1.i.lcssa, %B156.i623 ], [ %.462.i, %B186.if.i ]
  br i1 %.471.not.i, label %B266.i, label %B226.i

B226.i:                                           ; preds = %B222.i
  %.474.i625 = add nsw i64 %copies.4.1.i.lcssa, 1
  %.11.i.i = tail call i64 @llvm.smax.i64(i64 %.474.i625, i64 %max_copies.2.0.i725)
  br label %B280.i

B266.i:                                           ; preds = %B222.i
  %.516.i = icmp sgt i64 %copies.4.1.i.lcssa, 0
  br i1 %.516.i, label %B303.i, label %B280.i

B280.i:                                           ; preds = %B266.i, %B226.i
  %max_copies.4.1.i = phi i64 [ %.11.i.i, %B226.i ], [ %max_copies.2.0.i725, %B266.i ]
  %.550.i = getelementptr inbounds i32, ptr %.28586, i64 %count.2.0.i724
  store i32 %.159.i, ptr %.550.i, align 4, !noalias !65
  %.555.i = add nsw i64 %count.2.0.i724, 1
  br label %B303.i

B303.i:                                           ; preds = %B280.i, %B266.i
  %count.3.1.i626 = phi i64 [ %.555.i, %B280.i ], [ %count.2.0.i724, %B266.i ]
  %max_copies.3.1.i = phi i64 [ %max_copies.4.1.i, %B280.i ], [ %max_copies.2.0.i725, %B266.i ]
  %exitcond761.not = icmp eq i64 %.130.i, %count.5.1.i671682
  br i1 %exitcond761.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x.exit, label %B44.if.i

B44.if.i:                                         ; preds = %B44.if.i.lr.ph, %B303.i
  %max_copies.2.0.i725 = phi i64 [ 0, %B44.if.i.lr.ph ], [ %max_copies.3.1.i, %B303.i ]
  %count.2.0.i724 = phi i64 [ 0, %B44.if.i.lr.ph ], [ %count.3.1.i626, %B303.i ]
  %.59.i.0723 = phi i64 [ 0, %B44.if.i.lr.ph ], [ %.130.i, %B303.i ]
  %.130.i = add nuw nsw i64 %.59.i.0723, 1
  %.158.i = getelementptr inbounds nuw i32, ptr %.28586, i64 %.59.i.0723
  %.159.i = load i32, ptr %.158.i, align 4, !noalias !65
  %.160.i = sext i32 %.159.i to i64
  %.166.i = icmp eq i64 %.811, %.160.i
  %..i = sext i1 %.166.i to i64
  br i1 %.262.i622711.not, label %B156.i623, label %B116.if.i

B116.if.i:                                        ; preds = %B44.if.i, %B116.if.i
  %copies.3.1.i714 = phi i64 [ %.319.i, %B116.if.i ], [ %..i, %B44.if.i ]
  %.206.i.0713 = phi i64 [ %.275.i, %B116.if.i ], [ %.56, %B44.if.i ]
  %.209.i.0712 = phi i64 [ %.271.i629, %B116.if.i ], [ %spec.select692, %B44.if.i ]
  %.271.i629 = add nsw i64 %.209.i.0712, -1
  %.275.i = add i64 %.206.i.0713, 1
  %.311.i = getelementptr inbounds i32, ptr %.310.i, i64 %.206.i.0713
  %.312.i = load i32, ptr %.311.i, align 4, !noalias !65
  %.315.i = icmp eq i32 %.312.i, %.159.i
  %.318.i = zext i1 %.315.i to i64
  %.319.i = add nsw i64 %copies.3.1.i714, %.318.i
  %.262.i622 = icmp sgt i64 %.209.i.0712, 1
  br i1 %.262.i622, label %B116.if.i, label %B156.i623

B186.if.i:                                        ; preds = %B156.i623, %B186.if.i
  %copies.4.1.i719 = phi i64 [ %.462.i, %B186.if.i ], [ %copies.3.1.i.lcssa, %B156.i623 ]
  %.357.i.0717 = phi i64 [ %.426.i628, %B186.if.i ], [ 0, %B156.i623 ]
  %.426.i628 = add nuw nsw i64 %.357.i.0717, 1
  %.454.i = getelementptr inbounds nuw i32, ptr %.28586, i64 %.357.i.0717
  %.455.i = load i32, ptr %.454.i, align 4, !noalias !65
  %.458.i = icmp eq i32 %.455.i, %.159.i
  %.461.i = zext i1 %.458.i to i64
  %.462.i = add nsw i64 %copies.4.1.i719, %.461.i
  %exitcond760.not = icmp eq i64 %count.2.0.i724, %.426.i628
  br i1 %exitcond760.not, label %B222.i, label %B186.if.i

_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x.exit: ; preds = %B303.i, %B1170
  %count.2.0.i.lcssa = phi i64 [ 0, %B1170 ], [ %count.3.1.i626, %B303.i ]
  %max_copies.2.0.i.lcssa = phi i64 [ 0, %B1170 ], [ %max_copies.3.1.i, %B303.i ]
  %.875 = icmp sgt i64 %.811, -1
  %.877.neg = sext i1 %.875 to i64
  %.871 = add i64 %arg.in_flight, %.877.neg
  %.878 = add i64 %.871, %count.2.0.i.lcssa
  %.884 = getelementptr i8, ptr %.53, i64 520
  %.886 = load i64, ptr %.884, align 8, !invariant.load !0
  %.887 = icmp sgt i64 %max_copies.2.0.i.lcssa, %.886
  %.904 = icmp sgt i64 %.886, 0
  %6 = and i1 %.887, %.904
  %"$phi1348.1.2.0" = select i1 %6, i64 2, i64 0
  %.927 = getelementptr i8, ptr %.53, i64 512
  %.929 = load i64, ptr %.927, align 8, !invariant.load !0
  %.931 = icmp sgt i64 %.878, %.929
  %.945 = icmp sgt i64 %.929, -1
  %narrow = and i1 %.931, %.945
  %"$phi1404.2.2.0" = zext i1 %narrow to i64
  %.967 = or i64 %"$phi1348.1.2.0", %mask.3.1.i672681
  %.971 = or i64 %.967, %"$phi1404.2.2.0"
  %.978.not = icmp eq i64 %.971, 0
  br i1 %.978.not, label %B1692, label %B1434

B1434:                                            ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x.exit
  %.1005 = getelementptr inbounds nuw i8, ptr %.70, i64 16
  %.1006 = load i64, ptr %.1005, align 8
  %.1008 = or i64 %.1006, %.971
  store i64 %.1008, ptr %.1005, align 8
  %.1018 = getelementptr i8, ptr %.63, i64 48
  %.1020 = load i64, ptr %.1018, align 8, !invariant.load !0
  %.1033.not = icmp eq i64 %.1020, 0
  br i1 %.1033.not, label %B1652, label %B1516

B1516:                                            ; preds = %B1434
  %.1026 = getelementptr i8, ptr %.63, i64 40
  %.1028 = load ptr, ptr %.1026, align 8, !invariant.load !0
  %.1022 = getelementptr i8, ptr %.63, i64 56
  %.1024 = load i64, ptr %.1022, align 8, !invariant.load !0
  %.1054 = getelementptr inbounds nuw i8, ptr %.70, i64 56
  %.1055 = load i64, ptr %.1054, align 8
  %.1066 = mul nsw i64 %.1055, %.1024
  %.1069 = getelementptr inbounds i64, ptr %.1028, i64 %.1066
  store i64 %arg.r, ptr %.1069, align 8
  %.1096 = load i64, ptr %.1054, align 8
  %.1107 = mul nsw i64 %.1096, %.1024
  %.1110 = getelementptr inbounds i64, ptr %.1028, i64 %.1107
  %.1111 = getelementptr inbounds nuw i8, ptr %.1110, i64 8
  store i64 %arg.action_id, ptr %.1111, align 8
  %.1119 = load i64, ptr %.1054, align 8
  %.1120 = add nsw i64 %.1119, 1
  store i64 %.1120, ptr %.1054, align 8
  br label %B1652

B1652:                                            ; preds = %B1516, %B1434
  store i64 4, ptr %retptr, align 8
  %retptr.repack597 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %retptr.repack597, i8 0, i64 16, i1 false)
  br label %common.ret

B1692:                                            ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x.exit
  %.1178 = sub nsw i64 %arg.rows.fca.2.extract, %.56
  %.1180 = icmp sgt i64 %.878, %.1178
  br i1 %.1180, label %B1742, label %B1852

B1742:                                            ; preds = %B1692
  %.1207 = getelementptr inbounds nuw i8, ptr %.70, i64 48
  %.1208 = load i64, ptr %.1207, align 8
  %.11.i = tail call i64 @llvm.smax.i64(i64 %.878, i64 %.1208)
  store i64 %.11.i, ptr %.1207, align 8
  store i64 8, ptr %retptr, align 8
  %retptr.repack595 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %retptr.repack595, i8 0, i64 16, i1 false)
  br label %common.ret

B1852:                                            ; preds = %B1692
  %.1275 = sub nsw i64 %.144.i, %.112.i
  %.1355728.not = icmp slt i64 %.1275, 1
  br i1 %.1355728.not, label %B1852.B2372_crit_edge, label %B1932.if.lr.ph

B1852.B2372_crit_edge:                            ; preds = %B1852
  %.pre = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  br label %B2372

B1932.if.lr.ph:                                   ; preds = %B1852
  %.1399 = getelementptr inbounds nuw i8, ptr %.96, i64 24
  %.1571 = getelementptr i8, ptr %.53, i64 264
  %.1622 = getelementptr i8, ptr %.53, i64 240
  %.1452 = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.1455 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.1452
  %.1481 = getelementptr i8, ptr %.53, i64 424
  %.13.i = getelementptr i8, ptr %.514, i64 8
  %.107.i = getelementptr i8, ptr %.514, i64 16
  br label %B1932.if

B1980:                                            ; preds = %B1932.if
  %.1424 = load i64, ptr %.96, align 8
  %.1426 = add nsw i64 %.1424, %.1299.0729
  %.1441.idx = mul nsw i64 %.1426, 12
  %.1441 = getelementptr inbounds i8, ptr %.38.i, i64 %.1441.idx
  %.1443 = load i32, ptr %.1441, align 4
  %.1444 = sext i32 %.1443 to i64
  %.1456 = getelementptr inbounds i32, ptr %.1455, i64 %.1444
  %.1457 = load i32, ptr %.1456, align 4
  %.1458 = sext i32 %.1457 to i64
  %.1462 = getelementptr inbounds i32, ptr %.57, i64 %.1444
  %.1463 = load i32, ptr %.1462, align 4
  %.1464 = sext i32 %.1463 to i64
  %.1473.not = icmp eq i32 %.1457, %.1463
  br i1 %.1473.not, label %B2373, label %B2096

B2096:                                            ; preds = %B1980
  %.1483 = load ptr, ptr %.1481, align 8, !invariant.load !0
  %.1489 = getelementptr inbounds i8, ptr %.1483, i64 %.1458
  %.1490 = load i8, ptr %.1489, align 1
  %.1491.not = icmp eq i8 %.1490, 0
  br i1 %.1491.not, label %B2373, label %B2122

B2122:                                            ; preds = %B2096
  %.6.i610 = shl nsw i64 %.1458, 32
  %.7.i611 = or i64 %.6.i610, %.1464
  %.8.i612 = add nsw i64 %.7.i611, 1
  %.15.i = load i64, ptr %.13.i, align 8, !invariant.load !0, !noalias !68
  %.19.i653 = load ptr, ptr %.514, align 8, !invariant.load !0, !noalias !68
  %.24.i.i = add nsw i64 %.15.i, -1
  %.29.i.i = mul i64 %.8.i612, -7046029254386353131
  %.30.i.i = lshr i64 %.29.i.i, 32
  %.32.i.i = and i64 %.24.i.i, %.30.i.i
  %.44.i.i = getelementptr inbounds nuw i64, ptr %.19.i653, i64 %.32.i.i
  %.45.i.i = load i64, ptr %.44.i.i, align 8, !noalias !71
  %.46.not.i.i = icmp eq i64 %.45.i.i, 0
  %.64.not.i.i = icmp eq i64 %.45.i.i, %.8.i612
  %or.cond.i.i = or i1 %.46.not.i.i, %.64.not.i.i
  br i1 %or.cond.i.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, label %B172.i.i

B172.i.i:                                         ; preds = %B2122, %B172.i.i
  %slot.2.0.i.i = phi i64 [ %.74.i.i, %B172.i.i ], [ %.32.i.i, %B2122 ]
  %.70.i.i = add i64 %slot.2.0.i.i, 1
  %.74.i.i = and i64 %.70.i.i, %.24.i.i
  %.85.i.i = getelementptr inbounds i64, ptr %.19.i653, i64 %.74.i.i
  %.86.i.i = load i64, ptr %.85.i.i, align 8, !noalias !71
  %.87.not.i.i = icmp eq i64 %.86.i.i, 0
  %.104.not.i.i = icmp eq i64 %.86.i.i, %.8.i612
  %or.cond43.i.i = or i1 %.87.not.i.i, %.104.not.i.i
  br i1 %or.cond43.i.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, label %B172.i.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i: ; preds = %B172.i.i, %B2122
  %.69.i = phi i64 [ %.45.i.i, %B2122 ], [ %.86.i.i, %B172.i.i ]
  %slot.3.1.i.i = phi i64 [ %.32.i.i, %B2122 ], [ %.74.i.i, %B172.i.i ]
  %.70.not.i = icmp eq i64 %.69.i, 0
  br i1 %.70.not.i, label %B76.i, label %B2373

B76.i:                                            ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i
  %.68.i656 = getelementptr inbounds i64, ptr %.19.i653, i64 %slot.3.1.i.i
  store i64 %.8.i612, ptr %.68.i656, align 8, !noalias !68
  %.109.i = load ptr, ptr %.107.i, align 8, !invariant.load !0, !noalias !68
  %.128.i = load i64, ptr %.527, align 8, !noalias !68
  %.132.i = getelementptr inbounds i64, ptr %.109.i, i64 %.128.i
  store i64 %.8.i612, ptr %.132.i, align 8, !noalias !68
  %.151.i658 = load i64, ptr %.521, align 8, !noalias !68
  %.152.i659 = add nsw i64 %.151.i658, 1
  store i64 %.152.i659, ptr %.521, align 8, !noalias !68
  %.174.i = load i64, ptr %.527, align 8, !noalias !68
  %.175.i = add nsw i64 %.174.i, 1
  store i64 %.175.i, ptr %.527, align 8, !noalias !68
  br label %B2373

B2184:                                            ; preds = %B1932.if
  %.1573 = load ptr, ptr %.1571, align 8, !invariant.load !0
  %.1581 = getelementptr inbounds nuw i32, ptr %.33587, i64 %.1299.0729
  %.1582 = load i32, ptr %.1581, align 4
  %.1583 = sext i32 %.1582 to i64
  %.1585 = getelementptr inbounds i8, ptr %.1573, i64 %.1583
  %.1586 = load i8, ptr %.1585, align 1
  %.1587.not = icmp eq i8 %.1586, 0
  br i1 %.1587.not, label %B2222, label %B2373

B2222:                                            ; preds = %B2184
  store i8 1, ptr %.1585, align 1
  %.1624 = load ptr, ptr %.1622, align 8, !invariant.load !0
  %.1650.idx = shl nsw i64 %.1583, 5
  %.1650 = getelementptr inbounds i8, ptr %.1624, i64 %.1650.idx
  %.1651 = getelementptr inbounds nuw i8, ptr %.1650, i64 16
  %.1652 = load i64, ptr %.1651, align 8
  %.1654 = and i64 %.1652, -4294967297
  store i64 %.1654, ptr %.1651, align 8
  br label %B2373

B2372:                                            ; preds = %B2373, %B1852.B2372_crit_edge
  %.1686.pre-phi = phi i64 [ %.pre, %B1852.B2372_crit_edge ], [ %.1452, %B2373 ]
  %.1689 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.1686.pre-phi
  %arg.base.fca.0.extract.i = extractvalue { ptr, i64, i64 } %arg.base, 0
  %arg.base.fca.1.extract.i = extractvalue { ptr, i64, i64 } %arg.base, 1
  %.31.i634 = getelementptr i8, ptr %.53, i64 360
  %.33.i = load i64, ptr %.31.i634, align 8, !invariant.load !0, !noalias !74
  %.35.i = getelementptr i8, ptr %.53, i64 344
  %.37.i = load ptr, ptr %.35.i, align 8, !invariant.load !0, !noalias !74
  %.47.i = getelementptr i8, ptr %.53, i64 384
  %.49.i = load i64, ptr %.47.i, align 8, !invariant.load !0, !noalias !74
  %.51.i = getelementptr i8, ptr %.53, i64 368
  %.53.i635 = load ptr, ptr %.51.i, align 8, !invariant.load !0, !noalias !74
  %.125.i = and i64 %arg.base.fca.1.extract.i, 1
  %.129247.i = lshr i64 %arg.base.fca.1.extract.i, 1
  %.131.i = add nuw nsw i64 %.129247.i, %.125.i
  %.108.i.inv = icmp slt i64 %arg.base.fca.1.extract.i, 1
  %.152.i745.not752 = icmp eq i64 %.131.i, 0
  %.152.i745.not = select i1 %.108.i.inv, i1 true, i1 %.152.i745.not752
  br i1 %.152.i745.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29.exit, label %B120.if.i.lr.ph

B120.if.i.lr.ph:                                  ; preds = %B2372
  %.496.i647 = mul nsw i64 %.49.i, %.811
  %.499.i = getelementptr inbounds i64, ptr %.53.i635, i64 %.496.i647
  %.626.i738.not = icmp slt i64 %count.2.0.i.lcssa, 1
  br label %B120.if.i

B242.i:                                           ; preds = %B202.if.i
  %.358.i = sext i32 %.357.i648 to i64
  %.351.i = sext i32 %.350.i to i64
  %.375.i = mul nsw i64 %.33.i, %.351.i
  %.378.i649 = getelementptr inbounds i64, ptr %.37.i, i64 %.375.i
  %.379.i = getelementptr inbounds i64, ptr %.378.i649, i64 %.94.i.0747
  %.380.i = load i64, ptr %.379.i, align 8, !noalias !74
  %.395.i = mul nsw i64 %.33.i, %.358.i
  %.398.i = getelementptr inbounds i64, ptr %.37.i, i64 %.395.i
  %.399.i = getelementptr inbounds i64, ptr %.398.i, i64 %.94.i.0747
  %.400.i = load i64, ptr %.399.i, align 8, !noalias !74
  %.401.i = add i64 %.380.i, %primary.4.1.i735
  %.403.i = sub i64 %.401.i, %.400.i
  %.427.i = getelementptr inbounds i64, ptr %.378.i649, i64 %.200.i
  %.428.i = load i64, ptr %.427.i, align 8, !noalias !74
  %.450.i = getelementptr inbounds i64, ptr %.398.i, i64 %.200.i
  %.451.i = load i64, ptr %.450.i, align 8, !noalias !74
  %.452.i = add i64 %.428.i, %secondary.4.1.i734
  %.454.i650 = sub i64 %.452.i, %.451.i
  br label %B398.i

B398.i:                                           ; preds = %B202.if.i, %B242.i
  %secondary.5.2.i = phi i64 [ %.454.i650, %B242.i ], [ %secondary.4.1.i734, %B202.if.i ]
  %primary.5.2.i = phi i64 [ %.403.i, %B242.i ], [ %primary.4.1.i735, %B202.if.i ]
  %exitcond763.not = icmp eq i64 %.56, %.309.i
  br i1 %exitcond763.not, label %B400.i, label %B202.if.i

B400.i:                                           ; preds = %B398.i, %B120.if.i
  %secondary.4.1.i.lcssa = phi i64 [ %.205.i, %B120.if.i ], [ %secondary.5.2.i, %B398.i ]
  %primary.4.1.i.lcssa = phi i64 [ %.198.i639, %B120.if.i ], [ %primary.5.2.i, %B398.i ]
  br i1 %.875, label %B412.i, label %B470.i

B412.i:                                           ; preds = %B400.i
  %.500.i = getelementptr inbounds i64, ptr %.499.i, i64 %.94.i.0747
  %.501.i = load i64, ptr %.500.i, align 8, !noalias !74
  %.503.i = sub i64 %primary.4.1.i.lcssa, %.501.i
  %.521.i = getelementptr inbounds i64, ptr %.499.i, i64 %.200.i
  %.522.i = load i64, ptr %.521.i, align 8, !noalias !74
  %.524.i = sub i64 %secondary.4.1.i.lcssa, %.522.i
  br label %B470.i

B470.i:                                           ; preds = %B412.i, %B400.i
  %secondary.7.1.i = phi i64 [ %.524.i, %B412.i ], [ %secondary.4.1.i.lcssa, %B400.i ]
  %primary.7.1.i = phi i64 [ %.503.i, %B412.i ], [ %primary.4.1.i.lcssa, %B400.i ]
  br i1 %.626.i738.not, label %B588.i, label %B500.if.i

B588.i:                                           ; preds = %B500.if.i, %B470.i
  %secondary.6.1.i.lcssa = phi i64 [ %secondary.7.1.i, %B470.i ], [ %.708.i, %B500.if.i ]
  %primary.6.1.i.lcssa = phi i64 [ %primary.7.1.i, %B470.i ], [ %.684.i, %B500.if.i ]
  %.717.i = icmp eq i64 %.94.i.0747, 0
  %.733.i = icmp ult i64 %primary.6.1.i.lcssa, %best_primary.2.0.i749
  %or.cond.i643 = select i1 %.717.i, i1 true, i1 %.733.i
  %best_secondary.3.2.i = select i1 %or.cond.i643, i64 %secondary.6.1.i.lcssa, i64 %best_secondary.2.0.i748
  %best_primary.3.2.i = select i1 %or.cond.i643, i64 %primary.6.1.i.lcssa, i64 %best_primary.2.0.i749
  %.152.i = icmp sgt i64 %.97.i630.0746, 1
  br i1 %.152.i, label %B120.if.i, label %_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29.exit

B120.if.i:                                        ; preds = %B120.if.i.lr.ph, %B588.i
  %best_primary.2.0.i749 = phi i64 [ 0, %B120.if.i.lr.ph ], [ %best_primary.3.2.i, %B588.i ]
  %best_secondary.2.0.i748 = phi i64 [ 0, %B120.if.i.lr.ph ], [ %best_secondary.3.2.i, %B588.i ]
  %.94.i.0747 = phi i64 [ 0, %B120.if.i.lr.ph ], [ %.165.i, %B588.i ]
  %.97.i630.0746 = phi i64 [ %.131.i, %B120.if.i.lr.ph ], [ %.161.i, %B588.i ]
  %.161.i = add nsw i64 %.97.i630.0746, -1
  %.165.i = add nuw i64 %.94.i.0747, 2
  %.197.i638 = getelementptr inbounds i64, ptr %arg.base.fca.0.extract.i, i64 %.94.i.0747
  %.198.i639 = load i64, ptr %.197.i638, align 8, !noalias !74
  %.200.i = or disjoint i64 %.94.i.0747, 1
  %.204.i = getelementptr inbounds i64, ptr %arg.base.fca.0.extract.i, i64 %.200.i
  %.205.i = load i64, ptr %.204.i, align 8, !noalias !74
  br i1 %.197701.not, label %B400.i, label %B202.if.i

B202.if.i:                                        ; preds = %B120.if.i, %B398.i
  %primary.4.1.i735 = phi i64 [ %primary.5.2.i, %B398.i ], [ %.198.i639, %B120.if.i ]
  %secondary.4.1.i734 = phi i64 [ %secondary.5.2.i, %B398.i ], [ %.205.i, %B120.if.i ]
  %.240.i631.0733 = phi i64 [ %.309.i, %B398.i ], [ 0, %B120.if.i ]
  %.309.i = add nuw nsw i64 %.240.i631.0733, 1
  %.349.i = getelementptr inbounds nuw i32, ptr %.57, i64 %.240.i631.0733
  %.350.i = load i32, ptr %.349.i, align 4, !noalias !74
  %.356.i = getelementptr inbounds nuw i32, ptr %.1689, i64 %.240.i631.0733
  %.357.i648 = load i32, ptr %.356.i, align 4, !noalias !74
  %.359.not.i = icmp eq i32 %.350.i, %.357.i648
  br i1 %.359.not.i, label %B398.i, label %B242.i

B500.if.i:                                        ; preds = %B470.i, %B500.if.i
  %primary.6.1.i742 = phi i64 [ %.684.i, %B500.if.i ], [ %primary.7.1.i, %B470.i ]
  %secondary.6.1.i741 = phi i64 [ %.708.i, %B500.if.i ], [ %secondary.7.1.i, %B470.i ]
  %.570.i633.0740 = phi i64 [ %.639.i, %B500.if.i ], [ 0, %B470.i ]
  %.639.i = add nuw nsw i64 %.570.i633.0740, 1
  %.667.i644 = getelementptr inbounds nuw i32, ptr %.28586, i64 %.570.i633.0740
  %.668.i = load i32, ptr %.667.i644, align 4, !noalias !74
  %.669.i = sext i32 %.668.i to i64
  %.677.i = mul nsw i64 %.49.i, %.669.i
  %.680.i645 = getelementptr inbounds i64, ptr %.53.i635, i64 %.677.i
  %.681.i646 = getelementptr inbounds i64, ptr %.680.i645, i64 %.94.i.0747
  %.682.i = load i64, ptr %.681.i646, align 8, !noalias !74
  %.684.i = add i64 %.682.i, %primary.6.1.i742
  %.705.i = getelementptr inbounds i64, ptr %.680.i645, i64 %.200.i
  %.706.i = load i64, ptr %.705.i, align 8, !noalias !74
  %.708.i = add i64 %.706.i, %secondary.6.1.i741
  %exitcond764.not = icmp eq i64 %count.2.0.i.lcssa, %.639.i
  br i1 %exitcond764.not, label %B588.i, label %B500.if.i

_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29.exit: ; preds = %B588.i, %B2372
  %best_secondary.2.0.i.lcssa = phi i64 [ 0, %B2372 ], [ %best_secondary.3.2.i, %B588.i ]
  %best_primary.2.0.i.lcssa = phi i64 [ 0, %B2372 ], [ %best_primary.3.2.i, %B588.i ]
  store i64 0, ptr %retptr, align 8
  %retptr.repack591 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  store i64 %best_primary.2.0.i.lcssa, ptr %retptr.repack591, align 8
  %retptr.repack593 = getelementptr inbounds nuw i8, ptr %retptr, i64 16
  store i64 %best_secondary.2.0.i.lcssa, ptr %retptr.repack593, align 8
  br label %common.ret

B2373:                                            ; preds = %B76.i, %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit.i, %B2184, %B2222, %B1980, %B2096
  %exitcond762.not = icmp eq i64 %.1368, %.1275
  br i1 %exitcond762.not, label %B2372, label %B1932.if

B1082.if:                                         ; preds = %B1082
  %.706 = add nuw i64 %.637.0, 1
  %.739 = load ptr, ptr %.737, align 8, !invariant.load !0
  %.746 = getelementptr inbounds i32, ptr %.33587, i64 %.637.0
  %.747 = load i32, ptr %.746, align 4
  %.748 = sext i32 %.747 to i64
  %.751 = getelementptr inbounds i32, ptr %.739, i64 %.748
  %.752 = load i32, ptr %.751, align 4
  %.754.not = icmp eq i32 %.752, 0
  br i1 %.754.not, label %B1082, label %B1124

B1932.if:                                         ; preds = %B1932.if.lr.ph, %B2373
  %.1299.0729 = phi i64 [ 0, %B1932.if.lr.ph ], [ %.1368, %B2373 ]
  %.1368 = add nuw nsw i64 %.1299.0729, 1
  %.1400 = load i64, ptr %.1399, align 8
  %.1401 = icmp eq i64 %.1400, 2
  br i1 %.1401, label %B1980, label %B2184
}

; Function Attrs: cold nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define internal fastcc void @_ZN8seatrial7checker6search8compiled7kernels10candidates21cold_path_branches_ofB3v31B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xxx(ptr noalias nonnull writeonly captures(none) %retptr, i64 %arg.p, { ptr, i64, i64 } %arg.rows, i64 %arg.r, i64 %arg.action_id, i64 %arg.priorities) unnamed_addr #1 {
entry:
  %arg.rows.fca.0.extract = extractvalue { ptr, i64, i64 } %arg.rows, 0
  %arg.rows.fca.2.extract = extractvalue { ptr, i64, i64 } %arg.rows, 2
  %.20 = inttoptr i64 %arg.p to ptr
  %.29 = getelementptr i8, ptr %.20, i64 72
  %.31 = load ptr, ptr %.29, align 8, !invariant.load !0
  %.41.idx = mul nsw i64 %arg.action_id, 88
  %.41 = getelementptr inbounds i8, ptr %.31, i64 %.41.idx
  %.54 = and i64 %arg.priorities, 1
  %.55.not = icmp eq i64 %.54, 0
  br i1 %.55.not, label %B178, label %B90

B90:                                              ; preds = %entry
  %.60 = getelementptr inbounds nuw i8, ptr %.41, i64 48
  %.61 = load i64, ptr %.60, align 8
  %.62 = icmp eq i64 %.61, 2
  br i1 %.62, label %common.ret, label %B178

common.ret:                                       ; preds = %B420.if.i, %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit, %B348.i, %B90, %B746
  %offset.2.0.lcssa.sink = phi i64 [ %offset.2.0.lcssa, %B746 ], [ 0, %B90 ], [ 0, %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit ], [ 0, %B348.i ], [ 0, %B420.if.i ]
  %.538.sink = phi i64 [ %.538, %B746 ], [ %arg.priorities, %B90 ], [ %arg.priorities, %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit ], [ %arg.priorities, %B348.i ], [ %arg.priorities, %B420.if.i ]
  store i64 %offset.2.0.lcssa.sink, ptr %retptr, align 8
  %retptr.repack175 = getelementptr inbounds nuw i8, ptr %retptr, i64 8
  store i64 %.538.sink, ptr %retptr.repack175, align 8
  ret void

B178:                                             ; preds = %B90, %entry
  %.89172 = alloca [64 x i32], align 4
  %.102 = getelementptr i8, ptr %.20, i64 496
  %.104 = load i64, ptr %.102, align 8, !invariant.load !0
  %.105 = alloca i32, i64 %.104, align 4
  %.207207.not = icmp slt i64 %.104, 1
  br i1 %.207207.not, label %B498, label %B466.if.lr.ph

B466.if.lr.ph:                                    ; preds = %B178
  %.252 = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.255 = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.252
  %0 = shl nuw i64 %.104, 2
  call void @llvm.memcpy.p0.p0.i64(ptr nonnull align 4 %.105, ptr align 4 %.255, i64 %0, i1 false)
  br label %B498

B498:                                             ; preds = %B466.if.lr.ph, %B178
  %.36.i = getelementptr i8, ptr %.20, i64 96
  %.38.i = load ptr, ptr %.36.i, align 8, !invariant.load !0, !noalias !77
  %.53.i = getelementptr i8, ptr %.20, i64 216
  %.55.i = load ptr, ptr %.53.i, align 8, !invariant.load !0, !noalias !77
  %.66.i = getelementptr i8, ptr %.20, i64 280
  %.68.i = load ptr, ptr %.66.i, align 8, !invariant.load !0, !noalias !77
  %.112.i = load i64, ptr %.41, align 8, !noalias !77
  %.143.i = getelementptr inbounds nuw i8, ptr %.41, i64 8
  %.144.i = load i64, ptr %.143.i, align 8, !noalias !77
  %.171.i = icmp slt i64 %.112.i, %.144.i
  br i1 %.171.i, label %B156.i.preheader, label %B594

B156.i.preheader:                                 ; preds = %B498
  %.19.i = getelementptr i8, ptr %.20, i64 144
  %.21.i = load ptr, ptr %.19.i, align 8, !invariant.load !0, !noalias !80
  %.95.i = getelementptr i8, ptr %.20, i64 184
  %.91.i182 = getelementptr i8, ptr %.20, i64 192
  %.186.i = getelementptr i8, ptr %.20, i64 200
  %.39.i = getelementptr i8, ptr %.20, i64 176
  %.43.i = getelementptr i8, ptr %.20, i64 160
  br label %B156.i

B156.i:                                           ; preds = %B156.i.preheader, %B510.i
  %count.4.0.i = phi i64 [ %spec.select, %B510.i ], [ 0, %B156.i.preheader ]
  %outcome.2.0.i = phi i64 [ %storemerge.i185, %B510.i ], [ 0, %B156.i.preheader ]
  %i.2.0.i = phi i64 [ %.805.i, %B510.i ], [ %.112.i, %B156.i.preheader ]
  %.194.idx.i = mul nsw i64 %i.2.0.i, 12
  %.194.i = getelementptr inbounds i8, ptr %.38.i, i64 %.194.idx.i
  %.196.i = load i32, ptr %.194.i, align 4, !noalias !77
  %.197.i = sext i32 %.196.i to i64
  %.216.i = getelementptr inbounds nuw i8, ptr %.194.i, i64 4
  %.217.i = load i32, ptr %.216.i, align 4, !noalias !77
  %.218.i = sext i32 %.217.i to i64
  %.222.i = icmp eq i32 %.217.i, -1
  br i1 %.222.i, label %B238.i, label %B286.i

B238.i:                                           ; preds = %B156.i
  %.240.idx.i = shl nuw nsw i64 %outcome.2.0.i, 4
  %.240.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.240.idx.i
  %.241.i = getelementptr inbounds nuw i8, ptr %.240.i, i64 12
  %.242.i = load i32, ptr %.241.i, align 4, !noalias !77
  %.243.i = sext i32 %.242.i to i64
  %.247.i = getelementptr inbounds i32, ptr %.68.i, i64 %.243.i
  %.248.i = load i32, ptr %.247.i, align 4, !noalias !77
  %.249.i = sext i32 %.248.i to i64
  %.251.i = add nsw i64 %.249.i, %.197.i
  br label %B286.i

B286.i:                                           ; preds = %B238.i, %B156.i
  %event_id.2.1.i = phi i64 [ %.251.i, %B238.i ], [ %.218.i, %B156.i ]
  %.261.i = getelementptr inbounds i32, ptr %.105, i64 %.197.i
  %.262.i = load i32, ptr %.261.i, align 4, !noalias !77
  %.263.i = sext i32 %.262.i to i64
  %.28.i = getelementptr inbounds i32, ptr %.21.i, i64 %event_id.2.1.i
  %.29.i = load i32, ptr %.28.i, align 4, !noalias !80
  %.31.i = icmp sgt i32 %.29.i, -1
  br i1 %.31.i, label %B38.i, label %B90.i

B38.i:                                            ; preds = %B286.i
  %.30.i = zext nneg i32 %.29.i to i64
  %.41.i = load i64, ptr %.39.i, align 8, !invariant.load !0, !noalias !80
  %.45.i = load ptr, ptr %.43.i, align 8, !invariant.load !0, !noalias !80
  %.79.i = mul nsw i64 %.41.i, %.263.i
  %.82.i = getelementptr inbounds i32, ptr %.45.i, i64 %.79.i
  %.83.i = getelementptr inbounds nuw i32, ptr %.82.i, i64 %.30.i
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

B90.i:                                            ; preds = %B286.i
  %.97.i = load ptr, ptr %.95.i, align 8, !invariant.load !0, !noalias !80
  %.6.i = shl nsw i64 %.263.i, 32
  %.7.i = or i64 %.6.i, %event_id.2.1.i
  %.8.i = add nsw i64 %.7.i, 1
  %.93.i183 = load i64, ptr %.91.i182, align 8, !invariant.load !0, !noalias !80
  %.24.i = add nsw i64 %.93.i183, -1
  %.29.i186 = mul i64 %.8.i, -7046029254386353131
  %.30.i187 = lshr i64 %.29.i186, 32
  %.32.i = and i64 %.24.i, %.30.i187
  %.44.i = getelementptr inbounds nuw i64, ptr %.97.i, i64 %.32.i
  %.45.i188 = load i64, ptr %.44.i, align 8, !noalias !83
  %.46.not.i = icmp eq i64 %.45.i188, 0
  %.64.not.i = icmp eq i64 %.45.i188, %.8.i
  %or.cond.i = or i1 %.46.not.i, %.64.not.i
  br i1 %or.cond.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

B172.i:                                           ; preds = %B90.i, %B172.i
  %slot.2.0.i = phi i64 [ %.74.i, %B172.i ], [ %.32.i, %B90.i ]
  %.70.i = add i64 %slot.2.0.i, 1
  %.74.i = and i64 %.70.i, %.24.i
  %.85.i189 = getelementptr inbounds i64, ptr %.97.i, i64 %.74.i
  %.86.i = load i64, ptr %.85.i189, align 8, !noalias !83
  %.87.not.i = icmp eq i64 %.86.i, 0
  %.104.not.i = icmp eq i64 %.86.i, %.8.i
  %or.cond43.i = or i1 %.87.not.i, %.104.not.i
  br i1 %or.cond43.i, label %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, label %B172.i

_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit: ; preds = %B172.i, %B90.i
  %.177.i = phi i64 [ %.45.i188, %B90.i ], [ %.86.i, %B172.i ]
  %slot.3.1.i = phi i64 [ %.32.i, %B90.i ], [ %.74.i, %B172.i ]
  %.178.not.i = icmp eq i64 %.177.i, 0
  br i1 %.178.not.i, label %B348.i, label %B186.i

B186.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit
  %.188.i = load ptr, ptr %.186.i, align 8, !invariant.load !0, !noalias !80
  %.197.i184 = getelementptr inbounds i32, ptr %.188.i, i64 %slot.3.1.i
  br label %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit

_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit: ; preds = %B38.i, %B186.i
  %storemerge.i185.in.in = phi ptr [ %.83.i, %B38.i ], [ %.197.i184, %B186.i ]
  %storemerge.i185.in = load i32, ptr %storemerge.i185.in.in, align 4, !noalias !80
  %.301.i = icmp slt i32 %storemerge.i185.in, 0
  br i1 %.301.i, label %B348.i, label %B510.i

B348.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y.exit, %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %.377.i = sub i64 %i.2.0.i, %.112.i
  %.420.i218.not = icmp slt i64 %.377.i, 1
  br i1 %.420.i218.not, label %common.ret, label %B420.if.i.lr.ph

B420.if.i.lr.ph:                                  ; preds = %B348.i
  %.482.i = mul nsw i64 %arg.r, %arg.rows.fca.2.extract
  %.485.i = getelementptr inbounds i32, ptr %arg.rows.fca.0.extract, i64 %.482.i
  br label %B420.if.i

B510.i:                                           ; preds = %_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx.exit
  %storemerge.i185 = zext nneg i32 %storemerge.i185.in to i64
  %.548.i = sub nsw i64 %i.2.0.i, %.112.i
  %.554.i = getelementptr inbounds i32, ptr %.89172, i64 %.548.i
  store i32 %storemerge.i185.in, ptr %.554.i, align 4, !noalias !77
  %.570.idx.i = shl nuw nsw i64 %storemerge.i185, 4
  %.570.i = getelementptr inbounds nuw i8, ptr %.55.i, i64 %.570.idx.i
  %.572.i = load i32, ptr %.570.i, align 4, !noalias !77
  store i32 %.572.i, ptr %.261.i, align 4, !noalias !77
  %.623.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 8
  %.624.i = load i32, ptr %.623.i, align 4, !noalias !77
  %.625.i = sext i32 %.624.i to i64
  %.641.i = getelementptr inbounds nuw i8, ptr %.570.i, i64 12
  %.642.i = load i32, ptr %.641.i, align 4, !noalias !77
  %.643.i = sext i32 %.642.i to i64
  %.680.i = sub nsw i64 %.643.i, %.625.i
  %1 = tail call i64 @llvm.smax.i64(i64 %.680.i, i64 0)
  %spec.select = add i64 %count.4.0.i, %1
  %.805.i = add i64 %i.2.0.i, 1
  %exitcond.not = icmp eq i64 %.805.i, %.144.i
  br i1 %exitcond.not, label %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit, label %B156.i

B420.if.i:                                        ; preds = %B420.if.i.lr.ph, %B420.if.i
  %.367.i.0220 = phi i64 [ %.377.i, %B420.if.i.lr.ph ], [ %.429.i, %B420.if.i ]
  %.364.i.0219 = phi i64 [ %.112.i, %B420.if.i.lr.ph ], [ %.433.i, %B420.if.i ]
  %.429.i = add nsw i64 %.367.i.0220, -1
  %.433.i = add i64 %.364.i.0219, 1
  %.471.i.idx = mul nsw i64 %.364.i.0219, 12
  %.471.i = getelementptr inbounds i8, ptr %.38.i, i64 %.471.i.idx
  %.473.i = load i32, ptr %.471.i, align 4, !noalias !77
  %.474.i = sext i32 %.473.i to i64
  %.486.i = getelementptr inbounds i32, ptr %.485.i, i64 %.474.i
  %.487.i = load i32, ptr %.486.i, align 4, !noalias !77
  %.510.i = getelementptr inbounds i32, ptr %.105, i64 %.474.i
  store i32 %.487.i, ptr %.510.i, align 4, !noalias !77
  %.420.i = icmp samesign ugt i64 %.367.i.0220, 1
  br i1 %.420.i, label %B420.if.i, label %common.ret

_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit: ; preds = %B510.i
  %.315 = icmp slt i64 %spec.select, 0
  br i1 %.315, label %common.ret, label %B594

B594:                                             ; preds = %B498, %_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29.exit
  %.349 = sub nsw i64 %.144.i, %.112.i
  %.429213.not = icmp slt i64 %.349, 1
  br i1 %.429213.not, label %B746, label %B674.if.lr.ph

B674.if.lr.ph:                                    ; preds = %B594
  %.473 = getelementptr i8, ptr %.20, i64 296
  %.475 = load ptr, ptr %.473, align 8, !invariant.load !0
  br label %B674.if

B746:                                             ; preds = %B674.if, %B594
  %offset.2.0.lcssa = phi i64 [ 0, %B594 ], [ %.11.i, %B674.if ]
  %.533 = getelementptr inbounds nuw i8, ptr %.41, i64 48
  %.534 = load i64, ptr %.533, align 8
  %.538 = or i64 %.534, %arg.priorities
  br label %common.ret

B674.if:                                          ; preds = %B674.if.lr.ph, %B674.if
  %offset.2.0216 = phi i64 [ 0, %B674.if.lr.ph ], [ %.11.i, %B674.if ]
  %.373.0214 = phi i64 [ 0, %B674.if.lr.ph ], [ %.442, %B674.if ]
  %.442 = add nuw nsw i64 %.373.0214, 1
  %.482 = getelementptr inbounds nuw i32, ptr %.89172, i64 %.373.0214
  %.483 = load i32, ptr %.482, align 4
  %.484 = sext i32 %.483 to i64
  %.487 = getelementptr inbounds i32, ptr %.475, i64 %.484
  %.488 = load i32, ptr %.487, align 4
  %.489 = sext i32 %.488 to i64
  %.11.i = tail call i64 @llvm.smax.i64(i64 %.489, i64 %offset.2.0216)
  %exitcond222.not = icmp eq i64 %.442, %.349
  br i1 %exitcond222.not, label %B746, label %B674.if
}

; Function Attrs: mustprogress nocallback nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.cttz.i64(i64, i1 immarg) #2

; Function Attrs: mustprogress nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smax.i64(i64, i64) #3

; Function Attrs: nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none)
define i64 @expand-18923088341e72e1(i64 %.1) local_unnamed_addr #4 {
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
  %.573 = getelementptr i8, ptr %.564, i64 8
  %.575 = load i64, ptr %.573, align 4, !invariant.load !0
  %.577 = getelementptr i8, ptr %.4, i64 272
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
  %.601 = getelementptr i8, ptr %.4, i64 280
  %.603 = load i64, ptr %.601, align 4, !invariant.load !0
  %.604 = inttoptr i64 %.603 to ptr
  %.605 = getelementptr i8, ptr %.604, i64 16
  %.607 = load i64, ptr %.605, align 4, !invariant.load !0
  %.609 = getelementptr i8, ptr %.604, i64 32
  %.611 = load i64, ptr %.609, align 4, !invariant.load !0
  %.612 = inttoptr i64 %.611 to ptr
  %.615 = load i64, ptr %.612, align 4, !invariant.load !0
  %.617 = getelementptr i8, ptr %.4, i64 288
  %.619 = load i64, ptr %.617, align 4, !invariant.load !0
  %.621 = getelementptr i8, ptr %.4, i64 296
  %.623 = load i64, ptr %.621, align 4, !invariant.load !0
  %.625 = getelementptr i8, ptr %.4, i64 304
  %.627 = load i64, ptr %.625, align 4, !invariant.load !0
  %.628 = inttoptr i64 %.627 to ptr
  %.629 = getelementptr i8, ptr %.628, i64 16
  %.631 = load i64, ptr %.629, align 4, !invariant.load !0
  %.633 = getelementptr i8, ptr %.628, i64 32
  %.635 = load i64, ptr %.633, align 4, !invariant.load !0
  %.636 = inttoptr i64 %.635 to ptr
  %.639 = load i64, ptr %.636, align 4, !invariant.load !0
  %.641 = getelementptr i8, ptr %.4, i64 312
  %.643 = load i64, ptr %.641, align 4, !invariant.load !0
  %.644 = inttoptr i64 %.643 to ptr
  %.645 = getelementptr i8, ptr %.644, i64 16
  %.647 = load i64, ptr %.645, align 4, !invariant.load !0
  %.649 = getelementptr i8, ptr %.644, i64 32
  %.651 = load i64, ptr %.649, align 4, !invariant.load !0
  %.652 = inttoptr i64 %.651 to ptr
  %.655 = load i64, ptr %.652, align 4, !invariant.load !0
  %.657 = getelementptr i8, ptr %.4, i64 320
  %.659 = load i64, ptr %.657, align 4, !invariant.load !0
  %.660 = inttoptr i64 %.659 to ptr
  %.661 = getelementptr i8, ptr %.660, i64 16
  %.663 = load i64, ptr %.661, align 4, !invariant.load !0
  %.665 = getelementptr i8, ptr %.660, i64 32
  %.667 = load i64, ptr %.665, align 4, !invariant.load !0
  %.668 = inttoptr i64 %.667 to ptr
  %.671 = load i64, ptr %.668, align 4, !invariant.load !0
  %.673 = getelementptr i8, ptr %.4, i64 328
  %.675 = load i64, ptr %.673, align 4, !invariant.load !0
  %.676 = inttoptr i64 %.675 to ptr
  %.677 = getelementptr i8, ptr %.676, i64 16
  %.679 = load i64, ptr %.677, align 4, !invariant.load !0
  %.681 = getelementptr i8, ptr %.676, i64 32
  %.683 = load i64, ptr %.681, align 4, !invariant.load !0
  %.684 = inttoptr i64 %.683 to ptr
  %.687 = load i64, ptr %.684, align 4, !invariant.load !0
  %.689 = getelementptr i8, ptr %.4, i64 336
  %.691 = load i64, ptr %.689, align 4, !invariant.load !0
  %.692 = inttoptr i64 %.691 to ptr
  %.693 = getelementptr i8, ptr %.692, i64 16
  %.695 = load i64, ptr %.693, align 4, !invariant.load !0
  %.697 = getelementptr i8, ptr %.692, i64 32
  %.699 = load i64, ptr %.697, align 4, !invariant.load !0
  %.700 = inttoptr i64 %.699 to ptr
  %.703 = load i64, ptr %.700, align 4, !invariant.load !0
  %.705 = getelementptr i8, ptr %.4, i64 344
  %.707 = load i64, ptr %.705, align 4, !invariant.load !0
  %.708 = inttoptr i64 %.707 to ptr
  %.709 = getelementptr i8, ptr %.708, i64 16
  %.711 = load i64, ptr %.709, align 4, !invariant.load !0
  %.713 = getelementptr i8, ptr %.708, i64 32
  %.715 = load i64, ptr %.713, align 4, !invariant.load !0
  %.716 = inttoptr i64 %.715 to ptr
  %.719 = load i64, ptr %.716, align 4, !invariant.load !0
  %.721 = getelementptr i8, ptr %.4, i64 352
  %.723 = load i64, ptr %.721, align 4, !invariant.load !0
  %.724 = inttoptr i64 %.723 to ptr
  %.725 = getelementptr i8, ptr %.724, i64 16
  %.727 = load i64, ptr %.725, align 4, !invariant.load !0
  %.729 = getelementptr i8, ptr %.724, i64 32
  %.731 = load i64, ptr %.729, align 4, !invariant.load !0
  %.732 = inttoptr i64 %.731 to ptr
  %.735 = load i64, ptr %.732, align 4, !invariant.load !0
  %.741 = getelementptr i8, ptr %.732, i64 8
  %.743 = load i64, ptr %.741, align 4, !invariant.load !0
  %.745 = getelementptr i8, ptr %.4, i64 360
  %.747 = load i64, ptr %.745, align 4, !invariant.load !0
  %.748 = inttoptr i64 %.747 to ptr
  %.749 = getelementptr i8, ptr %.748, i64 16
  %.751 = load i64, ptr %.749, align 4, !invariant.load !0
  %.753 = getelementptr i8, ptr %.748, i64 32
  %.755 = load i64, ptr %.753, align 4, !invariant.load !0
  %.756 = inttoptr i64 %.755 to ptr
  %.759 = load i64, ptr %.756, align 4, !invariant.load !0
  %.859 = alloca [99 x i64], align 8
  %.fca.1.gep = getelementptr inbounds nuw i8, ptr %.859, i64 8
  %.fca.2.gep = getelementptr inbounds nuw i8, ptr %.859, i64 16
  %.fca.3.gep = getelementptr inbounds nuw i8, ptr %.859, i64 24
  %.fca.4.gep = getelementptr inbounds nuw i8, ptr %.859, i64 32
  %.fca.5.gep = getelementptr inbounds nuw i8, ptr %.859, i64 40
  %.fca.6.gep = getelementptr inbounds nuw i8, ptr %.859, i64 48
  %.fca.7.gep = getelementptr inbounds nuw i8, ptr %.859, i64 56
  %.fca.8.gep = getelementptr inbounds nuw i8, ptr %.859, i64 64
  %.fca.9.gep = getelementptr inbounds nuw i8, ptr %.859, i64 72
  %.fca.10.gep = getelementptr inbounds nuw i8, ptr %.859, i64 80
  %.fca.11.gep = getelementptr inbounds nuw i8, ptr %.859, i64 88
  %.fca.12.gep = getelementptr inbounds nuw i8, ptr %.859, i64 96
  %.fca.13.gep = getelementptr inbounds nuw i8, ptr %.859, i64 104
  %.fca.14.gep = getelementptr inbounds nuw i8, ptr %.859, i64 112
  %.fca.15.gep = getelementptr inbounds nuw i8, ptr %.859, i64 120
  %.fca.16.gep = getelementptr inbounds nuw i8, ptr %.859, i64 128
  %.fca.17.gep = getelementptr inbounds nuw i8, ptr %.859, i64 136
  %.fca.18.gep = getelementptr inbounds nuw i8, ptr %.859, i64 144
  %.fca.19.gep = getelementptr inbounds nuw i8, ptr %.859, i64 152
  %.fca.20.gep = getelementptr inbounds nuw i8, ptr %.859, i64 160
  %.fca.21.gep = getelementptr inbounds nuw i8, ptr %.859, i64 168
  %.fca.22.gep = getelementptr inbounds nuw i8, ptr %.859, i64 176
  %.fca.23.gep = getelementptr inbounds nuw i8, ptr %.859, i64 184
  %.fca.24.gep = getelementptr inbounds nuw i8, ptr %.859, i64 192
  %.fca.25.gep = getelementptr inbounds nuw i8, ptr %.859, i64 200
  %.fca.26.gep = getelementptr inbounds nuw i8, ptr %.859, i64 208
  %.fca.27.gep = getelementptr inbounds nuw i8, ptr %.859, i64 216
  %.fca.28.gep = getelementptr inbounds nuw i8, ptr %.859, i64 224
  %.fca.29.gep = getelementptr inbounds nuw i8, ptr %.859, i64 232
  %.fca.30.gep = getelementptr inbounds nuw i8, ptr %.859, i64 240
  %.fca.31.gep = getelementptr inbounds nuw i8, ptr %.859, i64 248
  %.fca.32.gep = getelementptr inbounds nuw i8, ptr %.859, i64 256
  %.fca.33.gep = getelementptr inbounds nuw i8, ptr %.859, i64 264
  %.fca.34.gep = getelementptr inbounds nuw i8, ptr %.859, i64 272
  %.fca.35.gep = getelementptr inbounds nuw i8, ptr %.859, i64 280
  %.fca.36.gep = getelementptr inbounds nuw i8, ptr %.859, i64 288
  %.fca.37.gep = getelementptr inbounds nuw i8, ptr %.859, i64 296
  %.fca.38.gep = getelementptr inbounds nuw i8, ptr %.859, i64 304
  %.fca.39.gep = getelementptr inbounds nuw i8, ptr %.859, i64 312
  %.fca.40.gep = getelementptr inbounds nuw i8, ptr %.859, i64 320
  %.fca.41.gep = getelementptr inbounds nuw i8, ptr %.859, i64 328
  %.fca.42.gep = getelementptr inbounds nuw i8, ptr %.859, i64 336
  %.fca.43.gep = getelementptr inbounds nuw i8, ptr %.859, i64 344
  %.fca.44.gep = getelementptr inbounds nuw i8, ptr %.859, i64 352
  %.fca.45.gep = getelementptr inbounds nuw i8, ptr %.859, i64 360
  %.fca.46.gep = getelementptr inbounds nuw i8, ptr %.859, i64 368
  %.fca.47.gep = getelementptr inbounds nuw i8, ptr %.859, i64 376
  %.fca.48.gep = getelementptr inbounds nuw i8, ptr %.859, i64 384
  %.fca.49.gep = getelementptr inbounds nuw i8, ptr %.859, i64 392
  %.fca.50.gep = getelementptr inbounds nuw i8, ptr %.859, i64 400
  %.fca.51.gep = getelementptr inbounds nuw i8, ptr %.859, i64 408
  %.fca.52.gep = getelementptr inbounds nuw i8, ptr %.859, i64 416
  %.fca.53.gep = getelementptr inbounds nuw i8, ptr %.859, i64 424
  %.fca.54.gep = getelementptr inbounds nuw i8, ptr %.859, i64 432
  %.fca.55.gep = getelementptr inbounds nuw i8, ptr %.859, i64 440
  %.fca.56.gep = getelementptr inbounds nuw i8, ptr %.859, i64 448
  %.fca.57.gep = getelementptr inbounds nuw i8, ptr %.859, i64 456
  %.fca.58.gep = getelementptr inbounds nuw i8, ptr %.859, i64 464
  %.fca.59.gep = getelementptr inbounds nuw i8, ptr %.859, i64 472
  %.fca.60.gep = getelementptr inbounds nuw i8, ptr %.859, i64 480
  %.fca.61.gep = getelementptr inbounds nuw i8, ptr %.859, i64 488
  %.fca.62.gep = getelementptr inbounds nuw i8, ptr %.859, i64 496
  %.fca.63.gep = getelementptr inbounds nuw i8, ptr %.859, i64 504
  %.fca.64.gep = getelementptr inbounds nuw i8, ptr %.859, i64 512
  %.fca.65.gep = getelementptr inbounds nuw i8, ptr %.859, i64 520
  %.fca.66.gep = getelementptr inbounds nuw i8, ptr %.859, i64 528
  %.fca.67.gep = getelementptr inbounds nuw i8, ptr %.859, i64 536
  %.fca.68.gep = getelementptr inbounds nuw i8, ptr %.859, i64 544
  %.fca.69.gep = getelementptr inbounds nuw i8, ptr %.859, i64 552
  %.fca.70.gep = getelementptr inbounds nuw i8, ptr %.859, i64 560
  %.fca.71.gep = getelementptr inbounds nuw i8, ptr %.859, i64 568
  %.fca.72.gep = getelementptr inbounds nuw i8, ptr %.859, i64 576
  %.fca.73.gep = getelementptr inbounds nuw i8, ptr %.859, i64 584
  %.fca.74.gep = getelementptr inbounds nuw i8, ptr %.859, i64 592
  %.fca.75.gep = getelementptr inbounds nuw i8, ptr %.859, i64 600
  %.fca.76.gep = getelementptr inbounds nuw i8, ptr %.859, i64 608
  %.fca.77.gep = getelementptr inbounds nuw i8, ptr %.859, i64 616
  %.fca.78.gep = getelementptr inbounds nuw i8, ptr %.859, i64 624
  %.fca.79.gep = getelementptr inbounds nuw i8, ptr %.859, i64 632
  %.fca.80.gep = getelementptr inbounds nuw i8, ptr %.859, i64 640
  %.fca.81.gep = getelementptr inbounds nuw i8, ptr %.859, i64 648
  %.fca.82.gep = getelementptr inbounds nuw i8, ptr %.859, i64 656
  %.fca.83.gep = getelementptr inbounds nuw i8, ptr %.859, i64 664
  %.fca.84.gep = getelementptr inbounds nuw i8, ptr %.859, i64 672
  %.fca.85.gep = getelementptr inbounds nuw i8, ptr %.859, i64 680
  %.fca.86.gep = getelementptr inbounds nuw i8, ptr %.859, i64 688
  %.fca.87.gep = getelementptr inbounds nuw i8, ptr %.859, i64 696
  %.fca.88.gep = getelementptr inbounds nuw i8, ptr %.859, i64 704
  %.fca.89.gep = getelementptr inbounds nuw i8, ptr %.859, i64 712
  %.fca.90.gep = getelementptr inbounds nuw i8, ptr %.859, i64 720
  %.fca.91.gep = getelementptr inbounds nuw i8, ptr %.859, i64 728
  %.fca.92.gep = getelementptr inbounds nuw i8, ptr %.859, i64 736
  %.fca.93.gep = getelementptr inbounds nuw i8, ptr %.859, i64 744
  %.fca.94.gep = getelementptr inbounds nuw i8, ptr %.859, i64 752
  %.fca.95.gep = getelementptr inbounds nuw i8, ptr %.859, i64 760
  %.fca.96.gep = getelementptr inbounds nuw i8, ptr %.859, i64 768
  %.fca.97.gep = getelementptr inbounds nuw i8, ptr %.859, i64 776
  %.fca.98.gep = getelementptr inbounds nuw i8, ptr %.859, i64 784
  %0 = getelementptr inbounds nuw i8, ptr %.859, i64 712
  call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(80) %0, i8 0, i64 80, i1 false)
  store i64 %.11, ptr %.859, align 8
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
  store i64 %.619, ptr %.fca.80.gep, align 8
  store i64 %.623, ptr %.fca.81.gep, align 8
  store i64 %.631, ptr %.fca.82.gep, align 8
  store i64 %.639, ptr %.fca.83.gep, align 8
  store i64 %.647, ptr %.fca.84.gep, align 8
  store i64 %.655, ptr %.fca.85.gep, align 8
  store i64 %.663, ptr %.fca.86.gep, align 8
  store i64 %.671, ptr %.fca.87.gep, align 8
  store i64 %.679, ptr %.fca.88.gep, align 8
  store i64 %.687, ptr %.fca.89.gep, align 8
  store i64 %.695, ptr %.fca.90.gep, align 8
  store i64 %.703, ptr %.fca.91.gep, align 8
  store i64 %.711, ptr %.fca.92.gep, align 8
  store i64 %.719, ptr %.fca.93.gep, align 8
  store i64 %.727, ptr %.fca.94.gep, align 8
  store i64 %.735, ptr %.fca.95.gep, align 8
  store i64 %.743, ptr %.fca.96.gep, align 8
  store i64 %.751, ptr %.fca.97.gep, align 8
  store i64 %.759, ptr %.fca.98.gep, align 8
  %.862 = alloca i64, align 8
  store i64 0, ptr %.862, align 8
  %.868 = ptrtoint ptr %.859 to i64
  call fastcc void @_ZN8seatrial7checker3jit8compiler14compile_kernel12_3clocals_3e12_3clambda_3eB2v7B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAEx(ptr %.862, i64 %.868)
  %.870 = load i64, ptr %.862, align 8
  ret i64 %.870
}

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.umax.i64(i64, i64) #5

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.start.p0(ptr captures(none)) #6

; Function Attrs: nocallback nofree nosync nounwind willreturn memory(argmem: readwrite)
declare void @llvm.lifetime.end.p0(ptr captures(none)) #6

; Function Attrs: nocallback nofree nounwind willreturn memory(argmem: readwrite)
declare void @llvm.memcpy.p0.p0.i64(ptr noalias writeonly captures(none), ptr noalias readonly captures(none), i64, i1 immarg) #7

; Function Attrs: nocallback nofree nounwind willreturn memory(argmem: write)
declare void @llvm.memset.p0.i64(ptr writeonly captures(none), i8, i64, i1 immarg) #8

; Function Attrs: nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none)
declare i64 @llvm.smin.i64(i64, i64) #5

attributes #0 = { nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #1 = { cold nofree noinline norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #2 = { mustprogress nocallback nofree nosync nounwind speculatable willreturn memory(none) }
attributes #3 = { mustprogress nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }
attributes #4 = { nofree norecurse nosync nounwind memory(readwrite, inaccessiblemem: none, target_mem0: none, target_mem1: none) }
attributes #5 = { nocallback nocreateundeforpoison nofree nosync nounwind speculatable willreturn memory(none) }
attributes #6 = { nocallback nofree nosync nounwind willreturn memory(argmem: readwrite) }
attributes #7 = { nocallback nofree nounwind willreturn memory(argmem: readwrite) }
attributes #8 = { nocallback nofree nounwind willreturn memory(argmem: write) }

!0 = !{}
!1 = !{!2}
!2 = distinct !{!2, !3, !"_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!3 = distinct !{!3, !"_ZN8seatrial7checker6search8compiled7kernels6expand6expandB2v8B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_2924WorkItem85da2a8136707491xx26StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!4 = !{!5, !2}
!5 = distinct !{!5, !6, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29: %retptr"}
!6 = distinct !{!6, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_hash_rowB3v10B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2924Table_28uint64_2c_201_2923Table_28int64_2c_201_29"}
!7 = !{!8, !2}
!8 = distinct !{!8, !9, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!9 = distinct !{!9, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_allB3v12B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyE23Table_28int64_2c_201_29xx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!10 = !{!11, !8, !2}
!11 = distinct !{!11, !12, !"_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491: %retptr"}
!12 = distinct !{!12, !"_ZN8seatrial7checker6search8compiled7kernels6expand15_candidate_maskB3v16B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_29xx24WorkItem85da2a8136707491"}
!13 = !{!14, !8, !2}
!14 = distinct !{!14, !15, !"_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!15 = distinct !{!15, !"_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!16 = !{!17, !14, !8, !2}
!17 = distinct !{!17, !18, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy: %retptr"}
!18 = distinct !{!18, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy"}
!19 = !{!20, !14, !8, !2}
!20 = distinct !{!20, !21, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!21 = distinct !{!21, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!22 = !{!23, !20, !14, !8, !2}
!23 = distinct !{!23, !24, !"_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y: %retptr"}
!24 = distinct !{!24, !"_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y"}
!25 = !{!26, !20, !14, !8, !2}
!26 = distinct !{!26, !27, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy: %retptr"}
!27 = distinct !{!27, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy"}
!28 = !{!29, !8, !2}
!29 = distinct !{!29, !30, !"_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!30 = distinct !{!30, !"_ZN8seatrial7checker6search8compiled7kernels6expand5_takeB3v17B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!31 = !{!32, !29, !8, !2}
!32 = distinct !{!32, !33, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy: %retptr"}
!33 = distinct !{!33, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy"}
!34 = !{!35, !29, !8, !2}
!35 = distinct !{!35, !36, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5: %retptr"}
!36 = distinct !{!36, !"_ZN8seatrial7checker6search8compiled7kernels6expand9_take_anyB3v19B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada35TupleI23Table_28int32_2c_202_29xxxy24Table_28uint64_2c_201_29yyExxxx24WorkItem85da2a813670749126StepBuffer091fd82d06f1590d28KeySetArraysa6909465e50894e5"}
!37 = !{!38, !35, !29, !8, !2}
!38 = distinct !{!38, !39, !"_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y: %retptr"}
!39 = distinct !{!39, !"_ZN8seatrial7checker6search8compiled7kernels6expand11_sum_deltasB3v20B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int64_2c_201_29y"}
!40 = !{!41, !35, !29, !8, !2}
!41 = distinct !{!41, !42, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy: %retptr"}
!42 = distinct !{!42, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy"}
!43 = !{!"branch_weights", i32 0, i32 -2147483648}
!44 = !{!45}
!45 = distinct !{!45, !46, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx: %retptr"}
!46 = distinct !{!46, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx"}
!47 = !{!48}
!48 = distinct !{!48, !49, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx: %retptr"}
!49 = distinct !{!49, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx"}
!50 = !{!51}
!51 = distinct !{!51, !52, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy: %retptr"}
!52 = distinct !{!52, !"_ZN8seatrial7checker6search8compiled7kernels6expand6_writeB3v18B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE26StepBuffer091fd82d06f1590dxxxyy"}
!53 = !{!54}
!54 = distinct !{!54, !55, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx: %retptr"}
!55 = distinct !{!55, !"_ZN8seatrial7checker6search8compiled7kernels10candidates13listed_actionB3v30B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx"}
!56 = !{!57}
!57 = distinct !{!57, !58, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29: %retptr"}
!58 = distinct !{!58, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29"}
!59 = !{!60, !57}
!60 = distinct !{!60, !61, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx: %retptr"}
!61 = distinct !{!61, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx"}
!62 = !{!63, !60, !57}
!63 = distinct !{!63, !64, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!64 = distinct !{!64, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!65 = !{!66}
!66 = distinct !{!66, !67, !"_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x: %retptr"}
!67 = distinct !{!67, !"_ZN8seatrial7checker6search8compiled7kernels5steps12filter_sendsB3v26B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Table_28int32_2c_202_29xxxxx23Table_28int32_2c_201_29x"}
!68 = !{!69}
!69 = distinct !{!69, !70, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y: %retptr"}
!70 = distinct !{!70, !"_ZN8seatrial7checker6search8compiled7kernels7hashing7add_keyB3v27B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE28KeySetArraysa6909465e50894e5y"}
!71 = !{!72, !69}
!72 = distinct !{!72, !73, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!73 = distinct !{!73, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
!74 = !{!75}
!75 = distinct !{!75, !76, !"_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29: %retptr"}
!76 = distinct !{!76, !"_ZN8seatrial7checker6search8compiled7kernels5steps21canonical_fingerprintB3v28B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_201_2923Table_28int32_2c_201_29x23Table_28int32_2c_201_29x24Table_28uint64_2c_201_29"}
!77 = !{!78}
!78 = distinct !{!78, !79, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29: %retptr"}
!79 = distinct !{!79, !"_ZN8seatrial7checker6search8compiled7kernels5steps10try_actionB3v22B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada323Table_28int32_2c_202_29xx23Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int32_2c_201_2923Table_28int64_2c_201_29"}
!80 = !{!81, !78}
!81 = distinct !{!81, !82, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx: %retptr"}
!82 = distinct !{!82, !"_ZN8seatrial7checker6search8compiled7kernels5steps14lookup_outcomeB3v23B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE23Program4ddc74e0d68bada3xx"}
!83 = !{!84, !81, !78}
!84 = distinct !{!84, !85, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y: %retptr"}
!85 = distinct !{!85, !"_ZN8seatrial7checker6search8compiled7kernels7hashing9find_slotB3v25B54c8tJTIeFIjxB2IKSgI4CrvQCk0Z4yRYcWsBAQ4s_2fqErM2AZLaAIAE24Table_28uint64_2c_201_29y"}
