"""Compile and load the search kernels. No other package imports Numba or LLVM.

`dispatch` tries three backends in turn: `loader` (cached native code), `portable` and `interpreter`.
"""
