package command

import "etcdscope/cluster/predicate"

// CompilePredicate compiles a predicate. A non-nil error is a *errdefs.CommandError with the line, the column and, for
// an unknown name, the closest match.
func CompilePredicate(source string) (*predicate.Predicate, error) {
	p, err := predicate.Compile(source, commandNames(specs))
	if err != nil {
		return nil, err
	}
	return p, nil
}

// commandNames maps each command name and alias to the canonical name, for predicates that refer to commands.
func commandNames(table []*Spec) predicate.Commands {
	out := predicate.Commands{}
	for _, s := range table {
		out[s.Name] = s.Name
		for _, alias := range s.Aliases {
			out[alias] = s.Name
		}
	}
	return out
}
