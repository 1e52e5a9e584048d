package gateway

import (
	"bytes"
	"encoding/xml"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// lockSettings are the settings of Object Lock that a request makes.
type lockSettings struct {
	mode, hold string
	until      time.Time
}

// takeLock checks the request's retention and legal hold. The engine gets them encoded again, so it stores what policies saw.
func (x *exchange) takeLock() (err error) {
	h := x.Request.Header
	retention := objects.Retention{Mode: h.Get(objects.HeaderLockMode), RetainUntilDate: h.Get(objects.HeaderLockUntil)}
	hold := objects.LegalHold{Status: h.Get(objects.HeaderLegalHold)}
	inHeaders := retention != objects.Retention{} || hold.Status != ""
	ofLock := strings.HasSuffix(x.Operation, "Retention") || strings.HasSuffix(x.Operation, "LegalHold")
	switch {
	case !inHeaders && !ofLock:
		return nil
	case inHeaders && !x.op.creates:
		return invalid("The headers of Object Lock are only valid when you create an object.")
	case !x.bucket.Lock.Enabled:
		return apierr.New("InvalidRequest", "The bucket does not have Object Lock enabled.")
	}

	const maxLockElements = 8
	var document any
	switch x.Operation {
	case "PutObjectRetention":
		document = &retention
	case "PutObjectLegalHold":
		document = &hold
	}
	if (document != nil && bounded.UnmarshalXML(x.document, maxLockElements, document) != nil) || (document == &hold && hold.Status == "") {
		return errMalformedXML
	}
	if x.lock, err = parseLock(retention, hold, document != nil); err != nil {
		return err
	}
	if retention.Mode != "" {
		retention.RetainUntilDate = objects.FormatTime(x.lock.until)
	}

	if document != nil {
		return x.replaceDocument(document)
	}
	for name, value := range map[string]string{
		objects.HeaderLockMode: retention.Mode, objects.HeaderLockUntil: retention.RetainUntilDate, objects.HeaderLegalHold: hold.Status,
	} {
		if value != "" {
			x.out.Header.Set(name, value)
		}
	}
	return nil
}

func parseLock(r objects.Retention, hold objects.LegalHold, inDocument bool) (s lockSettings, err error) {
	malformed := func(message string) error {
		if inDocument {
			return apierr.New("MalformedXML", "%s", message)
		}
		return invalid("%s", message)
	}
	s = lockSettings{mode: r.Mode, hold: hold.Status}
	s.until, err = time.Parse(time.RFC3339, r.RetainUntilDate)
	switch {
	case s.hold != "" && s.hold != "ON" && s.hold != "OFF":
		return s, malformed("A legal hold must be ON or OFF.")
	case r == objects.Retention{}:
		return s, nil
	case (s.mode != objects.Governance && s.mode != objects.Compliance) || err != nil:
		return s, malformed("A retention needs both a mode, GOVERNANCE or COMPLIANCE, and a date such as 2030-01-31T00:00:00Z.")
	case !s.until.After(time.Now()) || s.until.UTC().Year() > 9999:
		return s, invalid("The date until which the object is retained must be in the future, and before the year 10000.")
	}
	return s, nil
}

// replaceDocument gives the engine a document in place of the client's.
func (x *exchange) replaceDocument(document any) error {
	text, err := xml.Marshal(document)
	x.out.Body, x.out.Length = bytes.NewReader(text), int64(len(text))
	return err
}

func (s lockSettings) addKeys(keys map[string][]string) {
	if s.hold != "" {
		keys["s3:object-lock-legal-hold"] = []string{s.hold}
	}
	if s.mode != "" {
		keys["s3:object-lock-mode"] = []string{s.mode}
		keys["s3:object-lock-retain-until-date"] = []string{s.until.UTC().Format(time.RFC3339)}
		keys["s3:object-lock-remaining-retention-days"] = []string{strconv.Itoa(int(math.Ceil(time.Until(s.until).Hours() / 24)))}
	}
}

// may reports whether the caller has another permission on a version.
func (x *exchange) may(permission, key, version string) bool {
	need, err := x.permission(operation{permission: permission, ofVersion: permission, seesTags: true}, x.bucket, key, version)
	return err == nil && x.env.Require(x.Call, need) == nil
}

// takeBypass forwards a request to bypass governance mode only if the caller has that permission. Otherwise the lock
// applies as usual.
func (x *exchange) takeBypass(to http.Header, key, version string) {
	if strings.EqualFold(x.Request.Header.Get(objects.HeaderBypassLock), "true") && x.may("BypassGovernanceRetention", key, version) {
		to.Set(objects.HeaderBypassLock, "true")
	}
}

// hideLock removes the headers of a response that the caller may not read.
func (x *exchange) hideLock(h http.Header) {
	version := x.out.Query.Get("versionId")
	if h.Get(objects.HeaderLockMode) != "" && !x.may("GetObjectRetention", x.out.Key, version) {
		h.Del(objects.HeaderLockMode)
		h.Del(objects.HeaderLockUntil)
	}
	if h.Get(objects.HeaderLegalHold) != "" && !x.may("GetObjectLegalHold", x.out.Key, version) {
		h.Del(objects.HeaderLegalHold)
	}
}
