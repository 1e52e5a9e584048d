package selftest

import (
	"errors"
	"fmt"
	"slices"
)

// The names of the checks. People and programs read them in the results.
const (
	checkBoot          = "boot"
	checkMetadata      = "metadata and user data"
	checkSecurityGroup = "security group"
	checkVolume        = "volume"
	checkSnapshot      = "snapshot and restore"
	checkHibernation   = "hibernation"
	checkDiskSpeed     = "disk speed"
	checkUEFI          = "UEFI and TPM"
	checkDedicated     = "dedicated cores"
	checkPackets       = "full-size packets"
	checkNetworkSpeed  = "network speed"
	checkMigration     = "live migration"
	checkDenials       = "security denials"
)

// A check is a list of actions.
type check struct {
	// needs names a check that must have passed on the same hosts.
	needs   string
	actions []action
}

// newCheck joins lists of actions.
func newCheck(needs string, parts ...[]action) check { return check{needs, slices.Concat(parts...)} }

func one(a ...action) []action { return a }

// The hosts of a check, as arguments of guestOn.
const (
	firstHost  = 0
	secondHost = 1
)

var checks = map[string]check{
	checkBoot: newCheck("",
		one(launch(mainGuest, firstHost), awaitRunning(mainGuest), awaitKernel(mainGuest), noteBootTime),
	),
	checkMetadata: newCheck(checkBoot,
		guestOn(mainGuest, firstHost),
		one(askIdentity),
	),
	checkSecurityGroup: newCheck(checkMetadata,
		guestOn(mainGuest, firstHost),
		guestOn(guardedGuest, firstHost),
		one(
			inGuest(mainGuest, "reaching a port that is open", "packets", addressOf(guardedGuest), expectAnyPacket),
			inGuest(mainGuest, "connecting to a port that is closed", "blocked", addressOf(guardedGuest), nil),
			// The same connection must now work. Otherwise something else than the security group may have blocked it.
			openEchoPort,
			inGuest(mainGuest, "connecting after the port was opened", "connect", addressOf(guardedGuest), nil),
			terminate(guardedGuest),
		),
	),
	checkVolume: newCheck(checkMetadata,
		guestOn(mainGuest, firstHost),
		attachNewVolume(noteVolume),
		one(writeVolume, readVolume(noteVolume)),
		detachVolume(noteVolume),
	),
	checkSnapshot: newCheck(checkVolume,
		guestOn(mainGuest, firstHost),
		attachNewVolume(noteVolume),
		one(writeVolume, createSnapshot, awaitSnapshot),
		detachVolume(noteVolume),
		attachNewVolume(noteRestored),
		one(readVolume(noteRestored)),
		detachVolume(noteRestored),
	),
	checkHibernation: newCheck(checkMetadata,
		guestOn(mainGuest, firstHost),
		one(remember, hibernate, awaitHibernation, resume, awaitRunning(mainGuest), recall, askIdentity),
	),
	checkDiskSpeed: newCheck(checkVolume,
		guestOn(mainGuest, firstHost),
		attachNewVolume(noteVolume),
		one(inGuest(mainGuest, "measuring", "measure_disk", noted(noteVolume), noteDiskSpeed)),
	),
	checkUEFI: newCheck(checkMetadata,
		one(terminate(mainGuest), requireFirmware),
		guestOn(uefiGuest, firstHost),
		one(inGuest(uefiGuest, "using the TPM", "uefi", nil, nil), terminate(uefiGuest)),
	),
	checkDedicated: newCheck(checkMetadata,
		guestOn(dedicatedGuest, firstHost),
	),

	checkPackets: newCheck(checkMetadata,
		guestOn(mainGuest, firstHost),
		guestOn(peerGuest, secondHost),
		one(inGuest(mainGuest, "sending packets", "packets", addressOf(peerGuest), expectFullPackets), remember, download),
	),
	checkNetworkSpeed: newCheck(checkPackets,
		guestOn(mainGuest, firstHost),
		guestOn(peerGuest, secondHost),
		one(inGuest(peerGuest, "measuring", "measure_network", addressOf(mainGuest), noteNetworkSpeed)),
	),
	// The second direction finds the guest on its first host, so the same guest goes there and back.
	// Its peer is on the destination, so that a broken tunnel is not mistaken for a failed migration.
	checkMigration: newCheck(checkMetadata,
		guestOn(mainGuest, firstHost),
		guestOn(peerGuest, secondHost),
		one(remember, migrate, awaitMigration, recall, download),
	),

	checkDenials: newCheck("",
		one(action{title: "terminating the guests", do: terminateAll}, awaitTermination, findDenials),
	),
}

// noteChecksum names the note with the checksum of the data that a guest has written.
const noteChecksum = "checksum"

func keepChecksum(a *attempt) error {
	if len(a.answer.text) != 32 {
		return fmt.Errorf("the guest has answered %q instead of a checksum", a.answer.text)
	}
	a.note(noteChecksum, a.answer.text)
	return nil
}

func expectChecksum(a *attempt) error {
	if a.answer.text != a.At.Notes[noteChecksum] {
		return errors.New("the data differs from what the guest has written")
	}
	return nil
}

var (
	remember = inGuest(mainGuest, "writing to the guest's memory and disk", "remember", nil, keepChecksum)
	recall   = inGuest(mainGuest, "reading the guest's memory and disk", "recall", nil, expectChecksum)
	download = inGuest(peerGuest, "downloading from the other guest", "download", addressOf(mainGuest), expectChecksum)

	askIdentity = inGuest(mainGuest, "asking the metadata service", "identity", nil, func(a *attempt) error {
		if want := a.Section.Guests[mainGuest]; a.answer.text != want {
			return fmt.Errorf("the metadata service says that %s is %q", want, a.answer.text)
		}
		return nil
	})
)
