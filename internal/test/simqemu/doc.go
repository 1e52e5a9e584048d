// Package simqemu replaces QEMU and its programs with in-process code whose disks have contents, so that an agent's real
// storage logic runs in simulated time (testing/synctest). It opens no socket and starts no process.
//
// A volume is a real file with a real qcow2 header, which package imagestore creates, parses, copies and deletes as usual.
// Its data is not in qcow2's tables: a short list of sectors follows the header. As with QEMU, a guest keeps its files
// open, locks them against other guests and tools, and reads what they lack from an image or from the block server.
//
// Only migrations use dirty bitmaps, which end with their guest. Every snapshot compares the whole disk. A power cut loses no write.
package simqemu
