// Package statuscheck asks a host's running guests whether they are alive, as EC2's instance status check does: with an
// ARP request or a neighbour solicitation. A guest's kernel answers these without any program, and security groups and
// IP firewalls do not see them. See DESIGN.md.
package statuscheck

import (
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// How long a guest may be silent. Only the time in which it could have answered counts.
const (
	// silenceLimit applies to a guest that has answered before. It allows for the last part of a shutdown before a
	// reboot, when the network is already down.
	silenceLimit = 3 * time.Minute
	// bootLimit applies until a guest first answers. It allows for a file system check, or the first boot of Windows.
	bootLimit = 20 * time.Minute

	// A guest with a CD may run an installer, which waits for a person before and while it configures the network.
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
	// Unheard means that the guest is on a LAN, has sent nothing, and has no known address at which it answers.
	Unheard
)

// verdict turns a guest's replies into the result of its status check. The zero value describes a guest that was
// already running when monitoring began.
type verdict struct {
	result  agentpb.StatusCheck_Result
	silence time.Duration
}

// boot records that the guest has started or rebooted.
func (v *verdict) boot() {
	// A guest that reboots again and again without ever answering gets no more time.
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
		return // a healthy guest can be quiet for a long time, but not while it joins a network
	}

	forSilence, forBoot := silenceLimit, bootLimit
	if hasCD {
		forSilence, forBoot = silenceLimitWithCD, bootLimitWithCD
	}

	// A guest that was found running may be in the middle of a boot, so it also gets the longer limit.
	v.silence += ran
	switch {
	case v.awaitsFirstAnswer() && v.silence >= forBoot:
		v.result = agentpb.StatusCheck_NEVER_ANSWERED
	case v.result == agentpb.StatusCheck_ANSWERS && v.silence >= forSilence:
		v.result = agentpb.StatusCheck_FELL_SILENT
	}
}
