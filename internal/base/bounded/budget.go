package bounded

import (
	"context"
	"errors"
	"fmt"
)

// MaxBudget is the most memory that one request, or one turn of a control loop, may hold for work that expands its input.
const MaxBudget = 64 << 20

var (
	// ErrOverBudget says that the work needs more than MaxBudget. Repeating it would not help.
	ErrOverBudget = fmt.Errorf("the work needs more than %d MiB of memory", MaxBudget>>20)
	// ErrNoMemory says that other work has the memory at the moment.
	ErrNoMemory = errors.New("the account's share of the server's memory is in use")
)

// Reservation is the memory that a request or a turn holds in its account's share.
type Reservation interface {
	// Grow makes the reservation at least so large, if that needs no waiting. It reports whether it has succeeded.
	Grow(bytes int) bool
	// Renew frees the reservation, and then waits for a new one. A reservation that must not wait returns an error.
	Renew(ctx context.Context, bytes int) error
}

type (
	reservationKey struct{}
	budgetKey      struct{}
)

// WithReservation returns a context whose budgets draw on a reservation.
func WithReservation(ctx context.Context, r Reservation) context.Context {
	return context.WithValue(ctx, reservationKey{}, r)
}

// Budget counts the memory of work whose size cannot be told from its input, such as a template with loops. All nested work
// shares one budget. Only one goroutine may use it at a time.
type Budget struct {
	reservation Reservation // nil if no server limits the work
	held        int
	produced    int
	lacked      int // what the reservation could not grow to, or zero
}

// BudgetOf returns the budget of the work that a context belongs to, or else a new budget.
func BudgetOf(ctx context.Context) *Budget {
	if b, ok := ctx.Value(budgetKey{}).(*Budget); ok {
		return b
	}
	reservation, _ := ctx.Value(reservationKey{}).(Reservation)
	return &Budget{reservation: reservation}
}

// Within returns a context for nested work, which shares the budget.
func (b *Budget) Within(ctx context.Context) context.Context {
	return context.WithValue(ctx, budgetKey{}, b)
}

// Spend takes some bytes from the budget, before they are allocated. It returns ErrOverBudget or ErrNoMemory.
func (b *Budget) Spend(bytes int) error {
	total := b.held + bytes
	switch {
	case b.Starved():
		return ErrNoMemory
	case total > MaxBudget:
		return ErrOverBudget
	case b.reservation != nil && !b.reservation.Grow(total):
		b.lacked = total
		return ErrNoMemory
	}

	b.held = total
	return nil
}

// Produce is Spend for bytes that take time to compute. They stay in Produced after they are returned.
func (b *Budget) Produce(bytes int) error {
	b.produced += bytes
	return b.Spend(bytes)
}

// Produced returns the sum of all calls of Produce.
func (b *Budget) Produced() int { return b.produced }

// Held returns the bytes that are spent.
func (b *Budget) Held() int { return b.held }

// ReturnTo gives back all that was spent since Held returned a mark. Call it when that memory has become garbage.
func (b *Budget) ReturnTo(mark int) { b.held = min(b.held, mark) }

// Starved reports whether Spend has returned ErrNoMemory. The results of the work must then be discarded, because the work
// may have taken that error for a mistake in its input.
func (b *Budget) Starved() bool { return b.lacked > 0 }

// Expand runs work with the budget in its context. If the work starves, Expand waits for a larger reservation and runs it
// again, so the work must have no effects. It returns ErrNoMemory if the memory does not become free in time.
//
// The work does not wait in the middle, because requests that each hold a part of the share would then wait for each other.
func Expand(ctx context.Context, work func(context.Context) error) error {
	nested := ctx.Value(budgetKey{}) != nil
	for {
		b := BudgetOf(ctx)
		err := work(b.Within(ctx))
		if !b.Starved() {
			return err
		}

		// The margin limits the number of attempts.
		const margin = 4
		if nested || b.reservation.Renew(ctx, min(margin*b.lacked, MaxBudget)) != nil {
			return ErrNoMemory
		}
	}
}
