-------------------------------- MODULE Life ---------------------------------
(* benchmarks/search/ports/life.py in TLA+: Conway's Life from every board.                                        *)
EXTENDS Integers, FiniteSets

CONSTANT Size  \* the length of the board's side

VARIABLE grid  \* whether each cell is alive

Side == 1..Size
Cells == Side \X Side

Init == grid \in [Cells -> BOOLEAN]

\* A cell and its neighbours.
Block(x, y) == ((x - 1..x + 1) \intersect Side) \X ((y - 1..y + 1) \intersect Side)

Lives(x, y) ==
    LET alive == Cardinality({cell \in Block(x, y) : grid[cell]})
    IN  alive = 3 \/ (alive = 4 /\ grid[x, y])

Next == grid' = [x, y \in Side |-> Lives(x, y)]

Spec == Init /\ [][Next]_grid

WellTyped == grid \in [Cells -> BOOLEAN]
==============================================================================
