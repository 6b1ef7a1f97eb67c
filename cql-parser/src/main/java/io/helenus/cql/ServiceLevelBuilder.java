package io.helenus.cql;

import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.ServiceLevelStatement;
import io.helenus.cql.ast.ServiceLevelStatement.Option;
import io.helenus.cql.grammar.CqlGrammar;
import java.util.ArrayList;
import java.util.List;

/// Builds the syntax trees of service level statements from their parse contexts.
final class ServiceLevelBuilder {
    private final TermBuilder terms;

    ServiceLevelBuilder(TermBuilder terms) {
        this.terms = terms;
    }

    ServiceLevelStatement build(CqlGrammar.ServiceLevelStatementContext context) {
        return switch (context) {
            case CqlGrammar.CreateLevelContext create ->
                    new ServiceLevelStatement.Create(
                            terms.roleName(create.roleName()),
                            create.ifNotExists() != null,
                            options(create.levelOption()));
            case CqlGrammar.AlterLevelContext alter ->
                    new ServiceLevelStatement.Alter(
                            terms.roleName(alter.roleName()), options(alter.levelOption()));
            case CqlGrammar.DropLevelContext drop ->
                    new ServiceLevelStatement.Drop(
                            terms.roleName(drop.roleName()), drop.ifExists() != null);
            case CqlGrammar.AttachLevelContext attach ->
                    new ServiceLevelStatement.Attach(
                            terms.roleName(attach.roleName(0)), terms.roleName(attach.roleName(1)));
            case CqlGrammar.DetachLevelContext detach ->
                    new ServiceLevelStatement.Detach(terms.roleName(detach.roleName()));
            case CqlGrammar.ListLevelsContext list ->
                    new ServiceLevelStatement.ListLevels(terms.optionalRole(list.roleName()));
            case CqlGrammar.ListAttachedLevelsContext list ->
                    new ServiceLevelStatement.ListAttached(terms.optionalRole(list.roleName()));
            case CqlGrammar.ListEffectiveLevelContext list ->
                    new ServiceLevelStatement.ListEffective(terms.roleName(list.roleName()));
            default -> throw new AssertionError(context.getClass());
        };
    }

    private List<Option> options(List<CqlGrammar.LevelOptionContext> contexts) {
        List<Option> options = new ArrayList<>();
        for (CqlGrammar.LevelOptionContext context : contexts) {
            Identifier name = terms.identifier(context.identifier());
            if (options.stream().anyMatch(option -> option.name().equals(name))) {
                throw Syntax.error(
                        context.getStart(),
                        "Multiple definitions for property '" + name.text() + "'");
            }
            CqlGrammar.SignedConstantContext value = context.signedConstant();
            options.add(new Option(name, value == null ? null : TermBuilder.literal(value)));
        }
        return options;
    }
}
