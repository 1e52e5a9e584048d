package engine

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// This file handles the mutable parts of a version: its tags, retention and legal hold. The gateway has validated the
// documents.

func (c localCall) getTags() (*http.Response, error) {
	v, err := c.view()
	if err != nil {
		return nil, err
	}
	d, tags := newDocument("Tagging").begin("TagSet"), tagsOf(v)
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		d.begin("Tag").add("Key", key).add("Value", tags.Get(key)).end()
	}
	resp := d.response()
	c.showVersion(resp.Header, v)
	return resp, nil
}

// putTags also answers DeleteObjectTagging.
func (c localCall) putTags() (*http.Response, error) {
	var in objects.Tagging
	status, tags := http.StatusNoContent, url.Values{}
	if c.Operation == "PutObjectTagging" {
		status = http.StatusOK
		if c.readDocument(&in) != nil {
			return nil, errMalformedXML
		}
	}
	for _, t := range in.Tags {
		tags.Set(t.Key, t.Value)
	}
	return c.edit(status, func(v *local.Version) error {
		v.Tags = tags.Encode()
		return nil
	})
}

var errNoLock = notFound("NoSuchObjectLockConfiguration", "The object has no such Object Lock setting.")

func locked(why string) error {
	return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Access denied, because Object Lock protects the version: %s.", why)
}

// checkRetention returns an error if the version's retention is in force for this request.
func (c *call) checkRetention(v *local.Version) error {
	mode, text := v.Header[objects.HeaderLockMode], v.Header[objects.HeaderLockUntil]
	until, _ := time.Parse(time.RFC3339, text)
	if c.hasPassed(until) || (mode == objects.Governance && strings.EqualFold(c.Header.Get(objects.HeaderBypassLock), "true")) {
		return nil
	}
	return locked("it is retained in " + strings.ToLower(mode) + " mode until " + text)
}

// hasPassed reports whether a time has passed by this machine's clock and by the cloud's, because either can be ahead.
func (c *call) hasPassed(t time.Time) bool {
	cloud, err := time.Parse(time.RFC3339, c.Header.Get(objects.HeaderCloudTime))
	return time.Now().After(t) && (err != nil || cloud.After(t))
}

// checkUnlocked returns an error unless a version, which may be nil, can be deleted.
func (c *call) checkUnlocked(v *local.Version) error {
	switch {
	case v == nil || c.Force:
		return nil
	case v.Header[objects.HeaderLegalHold] == "ON":
		return locked("it has a legal hold")
	}
	return c.checkRetention(v)
}

func setHeader(v *local.Version, name, value string) {
	if v.Header == nil {
		v.Header = map[string]string{}
	}
	v.Header[name] = value
	if value == "" {
		delete(v.Header, name)
	}
}

func (c localCall) getRetention() (*http.Response, error) {
	v, err := c.view()
	if err != nil {
		return nil, err
	} else if v.Header[objects.HeaderLockMode] == "" {
		return nil, errNoLock
	}
	return newDocument("Retention").add("Mode", v.Header[objects.HeaderLockMode]).add("RetainUntilDate", v.Header[objects.HeaderLockUntil]).response(), nil
}

func (c localCall) putRetention() (*http.Response, error) {
	var in objects.Retention
	if err := c.readDocument(&in); err != nil {
		return nil, err
	}
	return c.edit(http.StatusOK, func(v *local.Version) error {
		old, _ := time.Parse(time.RFC3339, v.Header[objects.HeaderLockUntil])
		until, _ := time.Parse(time.RFC3339, in.RetainUntilDate)
		if extends := in.Mode == v.Header[objects.HeaderLockMode] && !until.Before(old); !extends {
			if err := c.checkRetention(v); err != nil {
				return err
			}
		}
		setHeader(v, objects.HeaderLockMode, in.Mode)
		setHeader(v, objects.HeaderLockUntil, in.RetainUntilDate)
		return nil
	})
}

func (c localCall) getLegalHold() (*http.Response, error) {
	v, err := c.view()
	if err != nil {
		return nil, err
	} else if v.Header[objects.HeaderLegalHold] == "" {
		return nil, errNoLock
	}
	return newDocument("LegalHold").add("Status", v.Header[objects.HeaderLegalHold]).response(), nil
}

func (c localCall) putLegalHold() (*http.Response, error) {
	var in objects.LegalHold
	if err := c.readDocument(&in); err != nil {
		return nil, err
	}
	return c.edit(http.StatusOK, func(v *local.Version) error {
		setHeader(v, objects.HeaderLegalHold, in.Status)
		return nil
	})
}
