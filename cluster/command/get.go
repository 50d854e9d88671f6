package command

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/mvcc"
)

var getSpec = &Spec{
	Name: "get", Usage: "get KEY [RANGE_END] [flags]", Example: "get x --serializable --via n3", parse: parseGet,
	words: rangeWords, Flags: getFlags,
}

var getFlags = slices.Concat([]Flag{
	prefixFlag, fromKeyFlag, revFlag(func(g *api.Get) *int64 { return &g.Options.Rev }),
	number("limit", "N", "maximum number of keys (0: no limit)", func(g *api.Get) *int64 { return &g.Options.Limit }),
	toggle("keys-only", "return only the keys", func(g *api.Get) *bool { return &g.Options.KeysOnly }),
	toggle("print-value-only", "print only the values", func(g *api.Get) *bool { return &g.ValueOnly }),
	hexFlag,
	toggle("count-only", "return only the number of keys", func(g *api.Get) *bool { return &g.Options.CountOnly }),
}, readFlags(func(g *api.Get) *bool { return &g.Serializable }), []Flag{
	choice("sort-by", "FIELD", "CREATE, KEY, MODIFY, VALUE or VERSION", []string{
		mvcc.SortByKey: "KEY", mvcc.SortByVersion: "VERSION", mvcc.SortByCreate: "CREATE", mvcc.SortByMod: "MODIFY",
		mvcc.SortByValue: "VALUE",
	}, func(g *api.Get) *mvcc.SortTarget { return &g.Options.Target }),
	choice("order", "ORDER", "ASCEND or DESCEND", []string{mvcc.SortAscend: "ASCEND", mvcc.SortDescend: "DESCEND"},
		func(g *api.Get) *mvcc.SortOrder { return &g.Options.Order }),
	number("min-mod-rev", "N", "minimum modification revision",
		func(g *api.Get) *int64 { return &g.Options.MinMod }),
	number("max-mod-rev", "N", "maximum modification revision",
		func(g *api.Get) *int64 { return &g.Options.MaxMod }),
	number("min-create-rev", "N", "minimum create revision",
		func(g *api.Get) *int64 { return &g.Options.MinCreate }),
	number("max-create-rev", "N", "maximum create revision",
		func(g *api.Get) *int64 { return &g.Options.MaxCreate }),
}, requestFlags)

func parseGet(p *lineParser) *Call {
	o := &api.Get{}
	r := p.request(o, 1)
	o.Key, o.End = r.keyRange()
	if r.err == nil && o.Options.KeysOnly && o.Options.CountOnly {
		r.conflict(shellwords.Word{Text: "--keys-only", Col: 1}, "--count-only")
	}
	return r.call()
}

var deleteSpec = &Spec{
	Name: "del", Aliases: []string{"delete"}, Usage: "del KEY [RANGE_END] [flags]", Example: "del job/ --prefix",
	parse: parseDelete, words: rangeWords,
	Flags: withCommon(prefixFlag, fromKeyFlag, prevFlag(func(d *api.Delete) *bool { return &d.PrevKV }), hexFlag),
}

func parseDelete(p *lineParser) *Call {
	o := &api.Delete{}
	r := p.request(o, 1)
	o.Key, o.End = r.keyRange()
	return r.call()
}
