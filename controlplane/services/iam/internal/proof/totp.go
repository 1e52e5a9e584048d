// Package proof checks the one-time codes of MFA devices, and slows down guesses at codes and passwords.
package proof

import (
	"crypto/hmac"
	"crypto/sha1"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Codes follow RFC 6238 with the parameters that all authenticator apps use: SHA-1, 30 seconds, six digits.
const codeSeconds = 30

// Code returns the code that a device with a seed shows in a step of 30 seconds.
func Code(seed []byte, step int64) string {
	mac := hmac.New(sha1.New, seed)
	_, _ = mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step))) // hashes do not fail
	sum := mac.Sum(nil)
	at := sum[len(sum)-1] & 0xf
	return fmt.Sprintf("%06d", (binary.BigEndian.Uint32(sum[at:])&0x7fffffff)%1000000)
}

func stepAt(now time.Time) int64 { return now.Unix() / codeSeconds }

func isCode(seed []byte, step int64, code string) bool {
	return subtle.ConstantTimeCompare([]byte(Code(seed, step)), []byte(code)) == 1
}

// UseCode checks a code and returns the updated device. The code and all earlier codes cannot be used again. The
// device's clock may drift by one step from its last known offset.
func UseCode(d *model.MFADevice, code string, now time.Time) (*model.MFADevice, bool) {
	expected := stepAt(now) + d.Drift
	for _, step := range []int64{expected, expected - 1, expected + 1} {
		if step > d.Step && isCode(d.Seed, step, code) {
			out := *d
			out.Step, out.Drift = step, step-stepAt(now)
			return &out, true
		}
	}
	return nil, false
}

// syncSteps is how far a device's clock may be off when it is enabled or synchronised: ten minutes.
const syncSteps = 20

// Synchronise checks two consecutive codes and returns the updated device.
func Synchronise(d *model.MFADevice, first, second string, now time.Time) (*model.MFADevice, bool) {
	for step := stepAt(now) - syncSteps; step <= stepAt(now)+syncSteps; step++ {
		if step > d.Step && isCode(d.Seed, step, first) && isCode(d.Seed, step+1, second) {
			out := *d
			out.Step, out.Drift = step+1, step+1-stepAt(now)
			return &out, true
		}
	}
	return nil, false
}
