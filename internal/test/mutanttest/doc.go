// Package mutanttest plants deliberate bugs in the product, one at a time, and requires that other packages' tests find each.
// The source files do not change: the bugs are compiled from an overlay.
package mutanttest
