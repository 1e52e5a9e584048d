package model

import "cmp"

// FeatureFirmwareCopies is the host feature that says that a copy of a snapshot keeps its UEFI variables and TPM state.
const FeatureFirmwareCopies = "firmware-copies"

// ReasonSharedStorage is the code in the StateReason of an image that is stored together with the image that it is a copy of.
const ReasonSharedStorage = "Mica.SharedStorage"

// Original returns the ID of the snapshot that this one is a copy of, or "". That snapshot may no longer exist.
func (s *Snapshot) Original() string {
	if !s.Copied || s.Import.Is() {
		return ""
	}
	return cmp.Or(s.Source, s.Parent)
}
