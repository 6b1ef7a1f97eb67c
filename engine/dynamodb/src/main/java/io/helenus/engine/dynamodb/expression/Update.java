package io.helenus.engine.dynamodb.expression;

import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.expression.Term.Apply;
import io.helenus.engine.dynamodb.expression.Term.Constant;
import io.helenus.engine.types.item.AttributeValue;
import io.helenus.engine.types.item.AttributeValue.L;
import io.helenus.engine.types.item.AttributeValue.N;
import io.helenus.engine.types.item.AttributeValue.Scalar;
import io.helenus.engine.types.item.AttributeValue.SetValue;
import io.helenus.engine.types.item.InvalidItemException;
import io.helenus.engine.types.item.Item;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The changes that UpdateItem makes. Every operand is read from the item before the update.
public final class Update {
    static final Update NONE = new Update(Apply.of(Op.SEQUENCE), false);

    private final List<Apply> actions;
    private final List<Path> targets;
    private final PathTree tree;
    private final boolean legacy;

    Update(Apply sequence, boolean legacy) {
        actions = sequence.operands().stream().map(Apply.class::cast).toList();
        targets = actions.stream().map(action -> (Path) action.operand(0)).toList();
        tree = PathTree.of(targets);
        this.legacy = legacy;
    }

    /// The top-level attributes that it changes.
    public Set<String> attributes() {
        return Path.attributes(targets);
    }

    /// The top-level attributes that it sets to a value of the request.
    public Item constants() {
        Map<String, AttributeValue> constants = new TreeMap<>();
        for (Apply action : actions) {
            if (action.op() == Op.SET
                    && action.operand(0) instanceof Path path
                    && !path.isNested()
                    && action.operand(1) instanceof Constant(var value)) {
                constants.put(path.attribute(), value);
            }
        }
        return new Item(constants);
    }

    /// Rejects a change of the primary key.
    public void checkKey(Collection<String> keyNames) {
        for (Path target : targets) {
            if (keyNames.contains(target.attribute())) {
                throw ApiException.invalidParameter(
                        "Cannot update attribute "
                                + target.attribute()
                                + ". This attribute is part of the key");
            }
        }
    }

    /// Rejects `SET` actions whose targets and constants exceed the size of an item, whatever the stored item is.
    public void checkAssignedSize() {
        long size = 0;
        for (int i = 0; i < actions.size() && !legacy; i++) {
            if (actions.get(i).op() == Op.SET) {
                Path target = targets.get(i);
                size +=
                        constantBytes(actions.get(i))
                                + (target.isNested()
                                        ? 0
                                        : ByteBufUtil.utf8Bytes(target.attribute()));
                checkSize(size);
            }
        }
    }

    private static long constantBytes(Term term) {
        long size = term instanceof Constant(var value) ? value.size() : 0;
        if (term instanceof Apply apply) {
            for (Term operand : apply.operands()) {
                size += constantBytes(operand);
                checkSize(size);
            }
        }
        return size;
    }

    /// Whether it creates an absent item. An update that only removes attributes or set elements does not.
    public boolean createsItem() {
        return actions.isEmpty()
                || actions.stream().anyMatch(each -> each.op() == Op.SET || each.op() == Op.ADD);
    }

    /// Returns the updated item, after checking its nesting and size.
    ///
    /// @param old the current item, or the key if there is none
    public Item apply(Item old) {
        @Nullable AttributeValue[] values = new AttributeValue[actions.size()];
        int written = 0;
        try {
            for (int i = 0; i < values.length; i++) {
                AttributeValue value = newValue(actions.get(i), targets.get(i).find(old), old);
                if (value != null) {
                    value.checkDepth(targets.get(i).steps().size());
                    // Stops early: a short expression can copy a large value hundreds of times.
                    written += value.size();
                    checkSize(written);
                }
                values[i] = value;
            }
        } catch (InvalidItemException e) {
            throw Binder.translate(e);
        }
        Item updated = tree.replace(old, values);
        checkSize(updated.size());
        return updated;
    }

    /// The attributes for `UPDATED_OLD`.
    public Item updatedOld(Item old) {
        return tree.select(old);
    }

    /// The attributes for `UPDATED_NEW`.
    ///
    /// @param old as for [#apply]
    public Item updatedNew(Item old) {
        return tree.select(apply(old));
    }

    private @Nullable AttributeValue newValue(
            Apply action, @Nullable AttributeValue current, Item old) {
        if (action.op() == Op.REMOVE) {
            return null;
        }
        AttributeValue operand = evaluate(action.operand(1), old);
        if (action.op() == Op.SET || current == null) {
            return action.op() == Op.DELETE ? null : operand;
        }
        if (current.type() != operand.type()) {
            throw wrongType();
        }
        if (!(current instanceof SetValue set && operand instanceof SetValue change)) {
            return combine(current instanceof L ? Op.LIST_APPEND : Op.PLUS, current, operand);
        }
        List<Scalar> elements = new ArrayList<>(set.values());
        if (action.op() == Op.ADD) {
            elements.addAll(change.values());
        } else {
            elements.removeIf(change::contains);
        }
        return elements.isEmpty() ? null : SetValue.of(elements);
    }

    private AttributeValue evaluate(Term term, Item old) {
        if (term instanceof Apply(var op, var operands)) {
            if (op != Op.IF_NOT_EXISTS) {
                return combine(op, evaluate(operands.get(0), old), evaluate(operands.get(1), old));
            }
            AttributeValue found = ((Path) operands.get(0)).find(old);
            return found != null ? found : evaluate(operands.get(1), old);
        }
        AttributeValue value =
                term instanceof Path path ? path.find(old) : ((Constant) term).value();
        if (value == null) {
            throw ApiException.validation(
                    "The provided expression refers to an attribute that does not exist in the"
                            + " item");
        }
        return value;
    }

    private AttributeValue combine(Op op, AttributeValue a, AttributeValue b) {
        if (op == Op.LIST_APPEND && a instanceof L(var head) && b instanceof L(var tail)) {
            L list = new L(Stream.concat(head.stream(), tail.stream()).toList());
            checkSize(list.size());
            return list;
        }
        if (op != Op.LIST_APPEND && a instanceof N(var x) && b instanceof N(var y)) {
            return new N(op == Op.PLUS ? x.add(y) : x.subtract(y));
        }
        throw wrongType();
    }

    private ApiException wrongType() {
        return ApiException.validation(
                legacy
                        ? "Type mismatch for attribute to update"
                        : "An operand in the update expression has an incorrect data type");
    }

    private static void checkSize(long size) {
        if (size > Item.MAX_SIZE) {
            throw ApiException.validation(
                    "Item size to update has exceeded the maximum allowed size");
        }
    }
}
