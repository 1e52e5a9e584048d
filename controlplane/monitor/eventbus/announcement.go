package eventbus

// This file has the deliveries that tell the operator about problems. They differ from others in one way: the newest one for a
// target is never given up. So its row shows that the target is broken, and a retry notices the repair.

import (
	"encoding/json"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// announcementPrefix begins the ID of an announcement. The IDs of other deliveries begin with a UUID.
const announcementPrefix = "announcement-"

// stuckTries is how often an announcement must have failed before its target counts as broken.
const stuckTries = 3

// Announce queues a message for a model.ProblemTarget. A mail address gets m, and a webhook gets the document.
func Announce(tx *store.Tx, owner model.Owned, target string, m Message, document any) error {
	if hasBacklog(tx, owner.Account) {
		return ErrBacklog
	}

	if strings.HasPrefix(target, model.MailTarget) {
		document = directMail{Subject: m.Subject, Message: m.Message}
	}
	text, err := json.Marshal(document)
	if err != nil {
		return err
	}

	return store.Deliveries.Put(tx, &model.Delivery{
		ID:     announcementPrefix + ids.UUID(),
		Owned:  owner,
		Target: target,
		Event:  string(text),
		Made:   tx.Now(),
		Next:   tx.Now(),
	})
}

// IsAnnouncement reports whether Announce has queued a delivery.
func IsAnnouncement(d *model.Delivery) bool { return strings.HasPrefix(d.ID, announcementPrefix) }

// Announcements returns the announcements that wait for their targets.
func Announcements(r store.Reader) (all []*model.Delivery) {
	for d := range store.Deliveries.List(r) {
		if IsAnnouncement(d) {
			all = append(all, d)
		}
	}
	return all
}

// IsStuck reports whether an announcement has failed too often for a passing fault.
func IsStuck(d *model.Delivery) bool { return d.Tries >= stuckTries }

// RemoveProblemTarget deletes a target together with the announcements that wait for it.
func RemoveProblemTarget(tx *store.Tx, target string) error {
	for _, d := range Announcements(tx) {
		if d.Target != target {
			continue
		}
		if err := store.Deliveries.Delete(tx, d.ID); err != nil {
			return err
		}
	}
	return store.ProblemTargets.Delete(tx, target)
}

// showsBrokenTarget reports whether d is an announcement that no later one can replace as the sign of a broken target.
func showsBrokenTarget(r store.Reader, d *model.Delivery) bool {
	if !IsAnnouncement(d) {
		return false
	}
	for other := range store.DeliveriesByQueue.Prefix(r, queueOf(d)) {
		if IsAnnouncement(other) && other.Target == d.Target && other.Made.After(d.Made) && IsStuck(other) {
			return false
		}
	}
	return true
}
