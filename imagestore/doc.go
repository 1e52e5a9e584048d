// Package imagestore stores a host's machine images and volumes as files in qcow2, QEMU's copy-on-write disk format.
// Volumes can also be stored in Ceph.
//
// An image is named by its digest and never changes. Imported files are untrusted, so this package validates their
// headers before any other program opens them.
//
// A root volume is an overlay: a qcow2 file that holds only the guest's writes, and reads everything else from an
// image, its backing file. Creating an overlay only writes a header, so it takes the same time for an image of any
// size.
//
// DESIGN.md explains how files survive a crash, and what an import checks.
package imagestore
