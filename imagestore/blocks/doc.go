// Package blocks speaks NBD with QEMU on this machine: a read-only server, by which guests use
// snapshots before these are here, and a client that reads a disk as it was at one moment, and
// what changed of it. Both are the protocol's fixed newstyle with structured replies, as
// https://github.com/NetworkBlockDevice/nbd/blob/master/doc/proto.md has it.
package blocks

import "encoding/binary"

var be = binary.BigEndian

const (
	magicOption  = 0x49484156454F5054
	magicReply   = 0x3e889045565a9
	magicRequest = 0x25609513
	magicSimple  = 0x67446698
	magicChunk   = 0x668e33ef

	optExport     = 1
	optAbort      = 2
	optInfo       = 6
	optGo         = 7
	optStructured = 8
	optListMeta   = 9
	optSetMeta    = 10

	repAck     = 1
	repInfo    = 3
	repMeta    = 4
	errUnsup   = 1<<31 + 1
	errInvalid = 1<<31 + 3
	errUnknown = 1<<31 + 6

	infoExport    = 0
	infoBlockSize = 3

	cmdRead   = 0
	cmdWrite  = 1
	cmdDisc   = 2
	cmdFlush  = 3
	cmdCache  = 5
	cmdZero   = 6
	cmdStatus = 7

	flagOne = 8 // of a request for the status: one extent is wanted

	chunkData   = 1
	chunkHole   = 2
	chunkStatus = 5
	chunkError  = 1<<15 + 1

	eperm  = 1
	eio    = 5
	einval = 22

	allocation = "base:allocation"
	stateZero  = 2 // of base:allocation
)

// maxRead is the largest piece that a client may ask for; QEMU learns it at the start, and splits what is larger.
const maxRead = 4 << 20
