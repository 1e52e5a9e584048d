package kernel

import "errors"

// ErrCrash is the simulated crash of CrashAfter.
var ErrCrash = errors.New("crash")

// BucketOf is the queue that the kernel is given for a rate.
var BucketOf = tokenBucket

// CrashAfter makes the Kernel crash after n more steps.
func (k *Kernel) CrashAfter(n int) {
	k.crashHook = func() error {
		if n == 0 {
			return ErrCrash
		}
		n--
		return nil
	}
}

// Old makes bridges silently ignore port locking, as Linux did before 5.18.
func (k *Kernel) Old() { k.noLockedPorts = true }
