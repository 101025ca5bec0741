"""Compile and load the search kernels. No other package imports Numba or LLVM.

A kernel is Python source that three backends can run on the same arrays, with the same results. `dispatch`
tries them in turn, and falls back even in the middle of a search:

1. `loader` loads cached object code with LLVM. It imports Numba only on a cache miss, because that import
   takes longer than most searches. `compiler` and `intrinsics` produce the code, using Numba's internals.
2. `portable` uses only Numba's public interface, so it is likely to survive a release that breaks the first.
3. `interpreter` runs the source as ordinary Python, imitating machine arithmetic.

The cache key covers the sources here and of the kernels, the versions of Python, NumPy, Numba and llvmlite,
and the processor. Any edit to those sources, even to a comment, requires ``make kernels``. Start at
`dispatch`, which states what a kernel may do. docs/development/releasing.md says how to support a new Numba.
"""
