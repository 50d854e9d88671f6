package main

import (
	"cmp"
	"fmt"
	"strings"

	"etcdscope/tui/link"
	"etcdscope/tui/settings"
)

// published is the address of the pages that were made together with this file: cmd/release tells the linker.
var published string

// noPage is what --page takes to forget an address.
const noPage = "none"

// rememberPage keeps the address that --page names for every later start.
func (a *app) rememberPage() (err error) {
	if a.page == "" {
		return nil
	}
	path := settings.SettingsPath()
	kept := settings.LoadSettings(path)
	if a.page == noPage {
		a.page = ""
	} else if a.page, err = link.SiteURL(a.page); err != nil {
		return fmt.Errorf("--page: %w", err)
	}
	kept.SiteURL = a.page
	return settings.SaveSettings(path, kept)
}

// pages is where links lead, or "". What the user has opened counts last, and only for this start: a stranger's link
// must not decide where one's own lead.
func (a *app) pages(opened string) string {
	if !strings.Contains(opened, "#") {
		opened = ""
	}
	opened, _, _ = strings.Cut(opened, "#")
	for _, text := range []string{
		cmp.Or(a.page, a.env("ETCDSCOPE_PAGE")), settings.LoadSettings(settings.SettingsPath()).SiteURL, published, opened,
	} {
		if page, err := link.SiteURL(text); err == nil {
			return page
		}
	}
	return ""
}
