//go:build values

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// Before version 3.7, the library's messages are values.
type Message = pb.Message

func encode(m Message) []byte {
	bytes, err := m.Marshal()
	if err != nil {
		panic(err)
	}
	return bytes
}

func decode(bytes []byte, change *pb.ConfChangeV2) error { return change.Unmarshal(bytes) }

func receive(raw *raft.RawNode, bytes []byte) error {
	var m pb.Message
	if err := m.Unmarshal(bytes); err != nil {
		fail("invalid raw message: %v", err)
	}
	return raw.Step(m)
}
