package objects

import "time"

// The headers of Object Lock.
const (
	HeaderLockMode   = "X-Amz-Object-Lock-Mode"
	HeaderLockUntil  = "X-Amz-Object-Lock-Retain-Until-Date"
	HeaderLegalHold  = "X-Amz-Object-Lock-Legal-Hold"
	HeaderBypassLock = "X-Amz-Bypass-Governance-Retention"
)

// HeaderCloudTime tells an engine the cloud's time, so that a jump of its wall clock ends no retention.
const HeaderCloudTime = "Mica-Cloud-Time"

// The values of HeaderLockMode.
const (
	Governance = "GOVERNANCE"
	Compliance = "COMPLIANCE"
)

// Retention is the XML document with a version's retention. Both fields are empty to remove it.
type Retention struct {
	Mode            string `xml:",omitempty"`
	RetainUntilDate string `xml:",omitempty"`
}

// LegalHold is the XML document with a version's legal hold. Status is ON or OFF.
type LegalHold struct{ Status string }

// FormatTime returns a time as S3's documents have it.
func FormatTime(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z") }

// creates reports whether the request gives a new object its settings.
func (r Request) creates() bool {
	return r.Operation == "PutObject" || r.Operation == "CopyObject" || r.Operation == "CreateMultipartUpload"
}

func (b Bucket) addDefaultRetention(r *Request) {
	if r.creates() && r.Restore == nil && b.Lock.Mode != "" && r.Header.Get(HeaderLockMode) == "" {
		r.Header.Set(HeaderLockMode, b.Lock.Mode)
		r.Header.Set(HeaderLockUntil, FormatTime(time.Now().AddDate(int(b.Lock.Years), 0, int(b.Lock.Days))))
	}
}
