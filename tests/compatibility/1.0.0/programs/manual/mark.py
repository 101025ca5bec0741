import sys

from seatrial import grade

result = grade(sys.argv[1], lesson="election")
print(result)
sys.exit(0 if result else 1)
