// Package ntp is the time service that guests find at 169.254.169.123, as on EC2. It listens inside each VPC's network
// namespace and answers from the host's clock. It also passes on the kernel's view of that clock: whether it is
// synchronized, its maximum error, and whether a leap second is due.
//
// The kernel does not know the host's stratum, which is its distance from a reference clock. The service therefore
// reports 10, the stratum of a local clock. A guest that has other time servers may prefer those.
package ntp
