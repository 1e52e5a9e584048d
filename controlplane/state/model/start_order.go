package model

import (
	"strconv"
	"strings"
)

// TagStartOrder orders the restarts of an account's instances after their hosts have booted. Lower numbers start first.
const TagStartOrder = "mica:start-order"

// MaxStartOrder is the highest value of TagStartOrder. Instances without the tag start after it.
const MaxStartOrder = 9999

// ParseStartOrder reads a value of TagStartOrder.
func ParseStartOrder(value string) (order int, ok bool) {
	order, err := strconv.Atoi(strings.TrimSpace(value))
	return order, err == nil && order >= 0 && order <= MaxStartOrder
}

// StartOrder returns the instance's TagStartOrder. Without a valid tag, the order is above MaxStartOrder.
func (i *Instance) StartOrder() (order int, tagged bool) {
	if value, has := i.Tags[TagStartOrder]; has {
		if order, ok := ParseStartOrder(value); ok {
			return order, true
		}
	}
	return MaxStartOrder + 1, false
}
