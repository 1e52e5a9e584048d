package console

import "testing"

func TestAsksForKey(t *testing.T) {
	for tail, want := range map[string]bool{
		"BdsDxe: starting Boot0001\r\n\x1b[0m\x1b[37mPress any key to boot from CD or DVD..\x1b[01;01H.": true,
		"Press any key to boot from CD or DVD......\r\nBdsDxe: failed to start Boot0001":                 false,
		"BdsDxe: Press any key to enter the Boot Manager Menu.\r\n":                                      false,
	} {
		if got := AsksForKey([]byte(tail)); got != want {
			t.Errorf("%q: %t", tail, got)
		}
	}
}
