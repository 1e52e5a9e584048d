package notification

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
)

// The kinds of events.
var (
	objectCreated = eventbus.Declare("aws.s3", "Object Created")
	objectDeleted = eventbus.Declare("aws.s3", "Object Deleted")
	tagsAdded     = eventbus.Declare("aws.s3", "Object Tags Added")
	tagsDeleted   = eventbus.Declare("aws.s3", "Object Tags Deleted")
)

const (
	timeLayout = "2006-01-02T15:04:05.000Z"
	// service is the requester of a write that Mica makes itself.
	service = "s3.amazonaws.com"
)

type members = map[string]any

func encode(document members) []byte {
	text, _ := json.Marshal(document) // it has no value that can fail
	return text
}

// describe returns the members that describe an object. The two formats differ in the names of the ETag and the version.
func describe(c objects.Change, at time.Time, key, etag, version string) members {
	object := members{"key": key, etag: c.ETag, version: c.Version}
	if c.Size != nil {
		object["size"] = *c.Size
	}
	if !isTagging(c) {
		object["sequencer"] = fmt.Sprintf("%018X", at.UnixNano())
	}
	maps.DeleteFunc(object, func(_ string, value any) bool { return value == "" })
	return object
}

// message returns what a queue or a topic gets for a change.
func message(b *model.Bucket, rule string, c objects.Change, at time.Time) []byte {
	version, principal := "2.3", service
	if strings.HasPrefix(c.Event, "ObjectCreated:") || strings.HasPrefix(c.Event, "ObjectRemoved:") {
		version = "2.1"
	}
	if c.Principal != "" {
		principal = "AWS:" + c.Principal
	}

	key := strings.ReplaceAll(url.QueryEscape(c.Key), "%2F", "/")
	return encode(members{"Records": []members{{
		"eventVersion": version, "eventSource": "aws:s3", "awsRegion": b.Region, "eventTime": at.UTC().Format(timeLayout), "eventName": c.Event,
		"userIdentity":      members{"principalId": principal},
		"requestParameters": members{"sourceIPAddress": cmp.Or(c.Address, service)},
		"responseElements":  members{"x-amz-request-id": c.RequestID, "x-amz-id-2": c.RequestID},
		"s3": members{
			"s3SchemaVersion": "1.0", "configurationId": rule,
			"bucket": members{"name": b.Name, "ownerIdentity": members{"principalId": b.Account}, "arn": b.ARN()},
			"object": describe(c, at, key, "eTag", "versionId"),
		},
	}}})
}

// TestMessage returns what a queue or a topic gets when a configuration is saved.
func TestMessage(b *model.Bucket, requestID string, at time.Time) []byte {
	return encode(members{
		"Service": "Amazon S3", "Event": "s3:TestEvent", "Time": at.UTC().Format(timeLayout), "Bucket": b.Name, "RequestId": requestID, "HostId": requestID,
	})
}

const (
	deletedForGood = "Permanently Deleted"
	markerCreated  = "Delete Marker Created"
)

// inEventBridge has EventBridge's terms for each event.
var inEventBridge = map[string]struct {
	kind             eventbus.Kind
	reason, deletion string
}{
	objects.EventPut:           {objectCreated, "PutObject", ""},
	objects.EventPost:          {objectCreated, "POST Object", ""},
	objects.EventCopy:          {objectCreated, "CopyObject", ""},
	objects.EventComplete:      {objectCreated, "CompleteMultipartUpload", ""},
	objects.EventDelete:        {objectDeleted, "DeleteObject", deletedForGood},
	objects.EventDeleteMarker:  {objectDeleted, "DeleteObject", markerCreated},
	objects.EventExpire:        {objectDeleted, "Lifecycle Expiration", deletedForGood},
	objects.EventExpireMarker:  {objectDeleted, "Lifecycle Expiration", markerCreated},
	objects.EventPutTagging:    {tagsAdded, "", ""},
	objects.EventDeleteTagging: {tagsDeleted, "", ""},
}

// busEvent returns what EventBridge gets for a change.
func busEvent(b *model.Bucket, c objects.Change, at time.Time) *model.Event {
	terms := inEventBridge[c.Event]
	detail := members{
		"version": "0", "bucket": members{"name": b.Name}, "object": describe(c, at, c.Key, "etag", "version-id"),
		"request-id": c.RequestID, "requester": cmp.Or(c.Account, c.Principal, service), "source-ip-address": c.Address,
		"reason": terms.reason, "deletion-type": terms.deletion,
	}
	maps.DeleteFunc(detail, func(_ string, value any) bool { return value == "" })
	return terms.kind.Event(b.Owned, at, []string{b.ARN()}, detail)
}
