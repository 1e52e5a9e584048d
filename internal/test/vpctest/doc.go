// Package vpctest checks that placement never changes what a guest can reach.
//
// A seed creates a random VPC through the API, sometimes with a peer or a transit gateway. The servers' assignments for one to three hosts are applied to the real
// kernel, with network namespaces as hosts and guests. Real packets must then agree with `mica explain path`: as the
// guests were placed, after migrations and moved addresses, and with all guests on one host.
//
// The tests of VPN connections use the same hosts, with real engines and a plain peer in another namespace.
//
// MICA_SEEDS sets the number of seeds, and MICA_FIRST_SEED the first one.
package vpctest
