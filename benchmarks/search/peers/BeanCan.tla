------------------------------- MODULE BeanCan -------------------------------
(* benchmarks/search/ports/coffee_can.py in TLA+: draw two beans until one is left, from every start.              *)
EXTENDS Integers

CONSTANT Beans  \* the capacity of the can

VARIABLES black, white  \* the number of beans of each colour
vars == <<black, white>>

Init == \E total \in 1..Beans : black \in 0..total /\ white = total - black

\* Two white beans are replaced by a black one. Any other pair loses a black bean.
Draw(whites) ==
    /\ white >= whites
    /\ black >= 2 - whites
    /\ IF whites = 2
       THEN white' = white - 2 /\ black' = black + 1
       ELSE black' = black - 1 /\ UNCHANGED white

Next == \E whites \in 0..2 : Draw(whites)

Spec == Init /\ [][Next]_vars /\ WF_vars(Next)

ShrinksAndKeepsParity == [][black' + white' < black + white /\ (white' - white) % 2 = 0]_vars

OneIsLeft == <>(black + white = 1)
==============================================================================
