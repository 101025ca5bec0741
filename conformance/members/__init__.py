"""Sequences of membership changes, recorded on real etcd and replayed on the two models of it."""
