package eventbus

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"net/smtp"
	"net/textproto"
	"net/url"
	"strings"
	"time"
)

// Mailer sends mail by the operator's server.
type Mailer struct {
	server *url.URL
	from   *mail.Address
}

// NewMailer takes smtp://[USER:PASSWORD@]HOST[:PORT], or smtps://, and the sender's address.
func NewMailer(server, from string) (*Mailer, error) {
	u, err := url.Parse(server)
	if err != nil || u.Scheme != "smtp" && u.Scheme != "smtps" || u.Hostname() == "" {
		return nil, errors.New("smtp: smtp://HOST or smtps://USER:PASSWORD@HOST is wanted, with special characters of a password written as %40 and so on")
	}
	sender, err := mail.ParseAddress(from)
	if err != nil {
		return nil, fmt.Errorf("smtp-from: an address such as mica@example.org is wanted: %w", err)
	}
	return &Mailer{u, sender}, nil
}

// send sends a plain text. What the server refuses for good is ErrFinal.
func (m *Mailer) send(ctx context.Context, to, subject, text string) error {
	if m == nil {
		return errors.New("this server has no --smtp")
	}
	c, end, err := m.connect(ctx)
	if err != nil {
		return fmt.Errorf("the mail server: %w", err)
	}
	defer end()
	err = m.write(c, to, cmp.Or(subject, "Notification"), text)
	if e, ok := errors.AsType[*textproto.Error](err); ok && e.Code/100 == 5 {
		return errors.Join(err, ErrFinal)
	}
	return err
}

// connect uses TLS wherever the server offers it. Go's client gives a password without TLS to this machine alone.
func (m *Mailer) connect(ctx context.Context) (_ *smtp.Client, end func(), err error) {
	host, secure := m.server.Hostname(), m.server.Scheme == "smtps"
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(host, cmp.Or(m.server.Port(), map[bool]string{true: "465", false: "25"}[secure])))
	if err != nil {
		return nil, nil, err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	end = func() { stop(); _ = conn.Close() }
	talk, named := conn, &tls.Config{ServerName: host}
	if secure {
		talk = tls.Client(conn, named)
	}
	c, err := smtp.NewClient(talk, host)
	if err == nil && !secure {
		if offered, _ := c.Extension("STARTTLS"); offered {
			err = c.StartTLS(named)
		}
	}
	if password, ok := m.server.User.Password(); err == nil && ok {
		err = c.Auth(smtp.PlainAuth("", m.server.User.Username(), password, host))
	}
	if err != nil {
		end()
		return nil, nil, err
	}
	return c, end, nil
}

func (m *Mailer) write(c *smtp.Client, to, subject, text string) error {
	if err := c.Mail(m.from.Address); err != nil {
		return err
	}
	if err := c.Rcpt(to); err != nil {
		return err
	}
	w, err := c.Data()
	if err != nil {
		return err
	}
	_, domain, _ := strings.Cut(m.from.Address, "@")
	_, err = fmt.Fprintf(w, "From: %s\nTo: %s\nSubject: %s\nDate: %s\nMessage-ID: <%s@%s>\nAuto-Submitted: auto-generated\nMIME-Version: 1.0\nContent-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: quoted-printable\n\n",
		m.from, &mail.Address{Address: to}, mime.QEncoding.Encode("utf-8", subject), time.Now().Format(time.RFC1123Z), rand.Text(), domain)
	body := quotedprintable.NewWriter(w)
	_, written := io.WriteString(body, text)
	if err := errors.Join(err, written, body.Close(), w.Close()); err != nil {
		return err
	}
	_ = c.Quit() // the server has the mail
	return nil
}
