// Package ntp is the time service that guests find at 169.254.169.123, as on EC2. It
// answers from the host's own clock, inside each VPC's namespace, and says what the kernel
// knows of that clock: whether something keeps it right, how far it may be off, and whether
// a leap second is near.
//
// The kernel does not know how far the host is from a reference clock. The stratum is
// therefore that of a local clock, 10: whoever has other servers, too, may prefer those.
package ntp
