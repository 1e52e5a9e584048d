// Package statuscheck asks a host's running guests whether they are alive, as EC2's instance status check does. Each
// probe is an ARP request, or its IPv6 counterpart, a neighbour solicitation. The guest's kernel answers these by
// itself, and they pass security groups and IP firewalls. See DESIGN.md.
package statuscheck

import (
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// How long a guest may be silent before it fails the check. Only the time in which it could have answered counts.
const (
	// silenceLimit applies to a guest that has answered before. It allows for the last part of a shutdown before a
	// reboot, when the network is already down.
	silenceLimit = 3 * time.Minute
	// bootLimit applies until a guest first answers. It allows for a file system check, or the first boot of Windows.
	bootLimit = 20 * time.Minute

	// These two replace the limits above for a guest with a CD. It may run an installer, which waits for a person's
	// input while the network is still down.
	silenceLimitWithCD = time.Hour
	bootLimitWithCD    = 24 * time.Hour
)

// Reply is the outcome of one probe.
type Reply int

// The outcomes.
const (
	// Failed means that the host could not send the probe, which says nothing about the guest.
	Failed Reply = iota
	// Answered means that the guest has answered on at least one interface.
	Answered
	// Silent means that the guest was asked for an address that it should have, and has not answered.
	Silent
	// Unheard means that the guest has sent nothing, but could not be asked properly: it is on a physical LAN, where
	// the host knows no address at which it answers.
	Unheard
)

// verdict turns a guest's replies into the result of its status check. The zero value describes a guest that was
// already running when monitoring began.
type verdict struct {
	result  agentpb.StatusCheck_Result
	silence time.Duration // how long the guest was able to run without answering
}

// recordBoot records that the guest has started or rebooted.
func (v *verdict) recordBoot() {
	// The time limit starts again only if the guest was not already failing to answer since a boot. A guest in a reboot
	// loop thus fails the check.
	if v.result != agentpb.StatusCheck_BOOTING && v.result != agentpb.StatusCheck_NEVER_ANSWERED {
		*v = verdict{result: agentpb.StatusCheck_BOOTING}
	}
}

// awaitsFirstAnswer reports whether the guest has not answered yet and is still within its time limit.
func (v *verdict) awaitsFirstAnswer() bool {
	return v.result == agentpb.StatusCheck_PENDING || v.result == agentpb.StatusCheck_BOOTING
}

// add records a reply. ran is how long the guest was able to run since the previous reply.
func (v *verdict) add(reply Reply, ran time.Duration, hasCD bool) {
	switch {
	case reply == Answered:
		*v = verdict{result: agentpb.StatusCheck_ANSWERS}
		return
	case reply == Failed:
		return
	case reply == Unheard && v.result != agentpb.StatusCheck_BOOTING:
		return // a healthy guest on a LAN can be quiet for a long time, so its silence counts only while it boots
	}

	forSilence, forBoot := silenceLimit, bootLimit
	if hasCD {
		forSilence, forBoot = silenceLimitWithCD, bootLimitWithCD
	}

	// A guest that was already running when monitoring began may still be booting, so it also gets the boot limit.
	v.silence += ran
	switch {
	case v.awaitsFirstAnswer() && v.silence >= forBoot:
		v.result = agentpb.StatusCheck_NEVER_ANSWERED
	case v.result == agentpb.StatusCheck_ANSWERS && v.silence >= forSilence:
		v.result = agentpb.StatusCheck_FELL_SILENT
	}
}
